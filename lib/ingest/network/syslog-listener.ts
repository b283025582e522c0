import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { createServer, isIPv6 } from 'node:net';
import type { Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';
import { largestBody } from '#lib/runtime/body-budget.ts';
import { limitConnections } from '#lib/runtime/file-reserve.ts';
import { batchesOf } from '#lib/runtime/push-bodies.ts';
import { SYSLOG_PATH } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushResponse } from '#lib/runtime/push-route.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { joinFrames, SyslogFrames } from '../syslog-frames.ts';

type Receive = (request: PushRequest) => Promise<PushResponse>;

const RETRY_MS: Ms = 1000;
const MAX_CONNECTIONS = 4000;
/** Of datagrams that wait for the disk. Their sender can't be asked to wait. */
const MAX_WAITING_BYTES = largestBody(64 * 1024 * 1024);
/** What a datagram takes besides its content. */
const DATAGRAM_BYTES = 200;
const RECEIVE_BUFFER_BYTES = 8 * 1024 * 1024;

/** Stores messages of one sender. While the disk is busy, it waits, and so does the sender. */
const deliver = async (receive: Receive, peer: string, messages: readonly Uint8Array[]): Promise<void> => {
  for (const batch of batchesOf(messages)) {
    const request = { path: SYSLOG_PATH, headers: { peer }, body: joinFrames(batch) };
    while ((await receive(request)).status >= 429) await setTimeout(RETRY_MS);
  }
};

const serveConnection = async (socket: Socket, receive: Receive): Promise<void> => {
  const peer = socket.remoteAddress?.replace(/^::ffff:/, '') ?? '';
  const frames = new SyslogFrames();
  const parts: AsyncIterable<Uint8Array> = socket;
  try {
    for await (const part of parts) await deliver(receive, peer, frames.add(part));
  } catch {
    // the sender has gone; what it sent is complete
  }
  await deliver(receive, peer, frames.end());
};

/** Receives datagrams, and stores those that came together. */
const createDatagrams = (host: string, receive: Receive, maxBytes: number) => {
  const socket = createSocket({ type: isIPv6(host) ? 'udp6' : 'udp4', recvBufferSize: RECEIVE_BUFFER_BYTES });
  let waiting = new Map<string, Uint8Array[]>();
  let bytes = 0;
  let isBusy = false;
  const store = async (): Promise<void> => {
    isBusy = true;
    while (bytes > 0) {
      const batch = waiting;
      waiting = new Map();
      bytes = 0;
      for (const [peer, messages] of batch) await deliver(receive, peer, messages);
    }
    isBusy = false;
  };
  socket.on('message', (message, { address }) => {
    const size = message.length + DATAGRAM_BYTES;
    if (bytes + size > maxBytes) {
      limitReached(
        'syslog queue',
        'datagrams are dropped, because more arrive than can be stored; send them over TCP',
      );
      void receive({ path: SYSLOG_PATH, headers: { peer: address }, body: 'full' }); // counts it
      return;
    }
    bytes += size;
    const own = waiting.get(address);
    if (own === undefined) waiting.set(address, [message]);
    else own.push(message);
    if (!isBusy) void store();
  });
  return socket;
};

/** Receives syslog messages over TCP and UDP at one address. @throws Error if it can’t be opened */
export const listenSyslog = async (
  host: string,
  port: number,
  receive: Receive,
  maxWaitingBytes = MAX_WAITING_BYTES,
): Promise<() => void> => {
  const connections = new Set<Socket>();
  const server = createServer((socket) => {
    connections.add(socket);
    socket.once('close', () => connections.delete(socket));
    void serveConnection(socket, receive);
  });
  limitConnections(server, MAX_CONNECTIONS);
  server.listen(port, host);
  await once(server, 'listening');
  const datagrams = createDatagrams(host, receive, maxWaitingBytes);
  datagrams.bind(port, host);
  await once(datagrams, 'listening');
  return () => {
    server.close();
    for (const socket of connections) socket.destroy();
    datagrams.close();
  };
};
