import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import type { HostileRequest } from './requests.ts';

export interface Answer {
  /** Null if the connection ended without a response. */
  readonly status: number | null;
  /** From the last byte sent or accepted by the server to the end of the response. */
  readonly elapsedMs: number;
  /** The head and the start of the body. */
  readonly text: string;
  /** Whether the response contained the secret, which must never leak. */
  readonly hasSecret: boolean;
}

const KEPT_BYTES = 64 * 1024;
const ENDLESS_BYTES = 8 * 1024 * 1024;
const SLOW_PARTS = 10;
const SLOW_PAUSE_MS = 200;
/** Gives up after this time, well beyond the limit for any response. */
const GIVE_UP_MS = 60_000;
const STREAM = /^content-type: text\/event-stream/im;

/** Sends a request byte for byte over its own connection, and reads until the connection ends. */
export const send = (port: number, request: HostileRequest, secret: string): Promise<Answer> =>
  new Promise((resolve) => {
    const socket = connect({ port, host: '127.0.0.1', allowHalfOpen: true });
    let sentAt = performance.now();
    let text = '';
    let last = '';
    let hasSecret = false;
    let isDone = false;
    const settle = (): void => {
      if (isDone) return;
      isDone = true;
      clearTimeout(patience);
      socket.destroy();
      const status = /^HTTP\/1\.1 (\d{3})/.exec(text)?.[1];
      resolve({
        status: status === undefined ? null : Number(status),
        elapsedMs: performance.now() - sentAt,
        text,
        hasSecret,
      });
    };
    const patience = setTimeout(settle, GIVE_UP_MS);
    socket.on('data', (chunk) => {
      const part = chunk.toString('latin1');
      hasSecret ||= (last + part).includes(secret);
      last = part.slice(-secret.length);
      if (text.length < KEPT_BYTES) text += part;
      if (STREAM.test(text)) settle(); // stays open until the client disconnects
    });
    socket.once('end', settle);
    socket.once('error', settle);
    socket.once('close', settle);

    const write = async (): Promise<void> => {
      socket.write(request.head, 'latin1');
      const { body, delivery } = request;
      if (delivery === 'whole') socket.write(body);
      else if (delivery === 'truncated') {
        socket.write(body.subarray(0, body.length / 2));
        await sleep(SLOW_PAUSE_MS);
        settle();
      } else if (delivery === 'slow') {
        const size = Math.ceil(body.length / SLOW_PARTS);
        for (let i = 0; i < body.length && !isDone; i += size) {
          socket.write(body.subarray(i, i + size));
          await sleep(SLOW_PAUSE_MS);
        }
      } else {
        const chunk = Buffer.alloc(64 * 1024, ' ');
        for (let sent = 0; sent < ENDLESS_BYTES && !isDone; sent += chunk.length)
          if (!socket.write(chunk))
            await once(socket, 'drain', { signal: AbortSignal.timeout(1000) }).catch(() => undefined);
        // The server rightly waits for the rest of the body, so this doesn't count as a slow response.
        sentAt = performance.now();
        await sleep(SLOW_PAUSE_MS);
        settle();
      }
      sentAt = performance.now();
    };
    socket.once('connect', () => void write());
  });
