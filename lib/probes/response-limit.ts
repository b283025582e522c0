import type { Socket } from 'node:net';

import { MAX_REPLY_BYTES, TooLarge } from './client-attempt.ts';

/** Shows the bytes that a socket receives to a listener, before the library that reads it. False drops them. */
export const overhear = (socket: Socket, onBytes: (bytes: Buffer) => boolean): void => {
  const push = socket.push.bind(socket);
  socket.push = (chunk: unknown): boolean => (!Buffer.isBuffer(chunk) || onBytes(chunk)) && push(chunk);
};

/**
 * Ends a connection with the error `TooLarge` once it has received too much since the last request. Client libraries
 * would hold any response in memory, and build objects of many times its size.
 * @param socket with TLS, the one that has the plain text
 */
export const limitResponses = (socket: Socket, maxBytes = MAX_REPLY_BYTES): void => {
  let [received, written] = [0, socket.bytesWritten];
  overhear(socket, ({ length }) => {
    if (written !== socket.bytesWritten) [received, written] = [0, socket.bytesWritten];
    received += length;
    if (received > maxBytes) socket.destroy(new TooLarge(maxBytes));
    return received <= maxBytes;
  });
};

/** Why a request has failed, for libraries that only report a closed connection. */
export const reasonOf = (cause: unknown, socket: Socket | undefined): unknown =>
  socket?.errored instanceof TooLarge ? socket.errored : cause;
