import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';
import { Transform } from 'node:stream';

import type { Ms } from '#lib/model/time.ts';

import { eventually } from './wait.ts';

/** Passes each chunk on after the same delay, however many are on their way. */
const delaying = (ms: Ms): Transform =>
  new Transform({
    transform(chunk, _encoding, next) {
      setTimeout(() => this.push(chunk), ms);
      next();
    },
    flush: (next) => void setTimeout(next, ms),
  });

/** Forwards one loopback port to another, so that connections can be cut or slowed without root. */
export const startRelay = async (port: number, toPort: number, roundTripMs: Ms = 0) => {
  const open = new Map<Socket, string>();
  let blocked: string | null = null;
  let swallowed: string | null = null;
  let awaited: { readonly text: string; readonly work: () => void } | null = null;
  // A client may end its side right after its request.
  const server = createServer({ allowHalfOpen: true }, (client) => {
    client.on('error', () => undefined); // it closes
    client.once('data', (first) => {
      if (blocked !== null && first.includes(blocked)) return void client.destroy();
      if (swallowed !== null && first.includes(swallowed)) return void (swallowed = null);
      const upstream = connect(toPort, '127.0.0.1').on('error', () => client.destroy());
      open.set(client, first.toString());
      client.once('close', () => open.delete(client) && upstream.destroy());
      upstream.write(first);
      client.on('data', (request) => {
        if (awaited === null || !request.includes(awaited.text)) return;
        awaited.work();
        awaited = null;
      });
      client.pipe(upstream);
      (roundTripMs === 0 ? upstream : upstream.pipe(delaying(roundTripMs))).pipe(client);
    });
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  return {
    /** Cuts the connections whose first bytes contain a text, now and later. */
    block: (text: string): void => {
      blocked = text;
      for (const [socket, first] of open) if (first.includes(text)) socket.destroy();
    },
    /** Waits for one connection whose first bytes contain a text. It stays open, and is never answered. */
    swallowNext: async (text: string): Promise<void> => {
      swallowed = text;
      await eventually(`a request with ${text}`, () => swallowed === null);
    },
    /** Waits until a connection is reused for a request with a text, and does some work before forwarding it. */
    beforeNext: async (text: string, work: () => void): Promise<void> => {
      awaited = { text, work };
      await eventually(`a request with ${text}`, () => awaited === null);
    },
    stop: (): void => void server.close(),
  };
};
