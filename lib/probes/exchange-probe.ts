import type { Socket } from 'node:net';

import type { Access } from '#lib/model/targets/access.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { classify, following, Landing, MAX_BODY_BYTES, messageOf, tooLarge } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

/** What is sent over a new connection, and where its reply ends. */
export interface Exchange {
  readonly send: string | Uint8Array;
  /** Closes our side of the connection after it was sent. */
  readonly isLast?: true | undefined;
  /**
   * Finds the response in everything that the server has sent; null if more must follow. Throws if it is none. Absent:
   * everything is the response, and the server closes the connection after it.
   */
  readonly readReply?: (received: Uint8Array) => Uint8Array | null;
}

interface Line {
  readonly socket: Socket;
  /** Some servers speak first, before we send anything. */
  readonly received: Uint8Array[];
  bytes: number;
}

/**
 * Sends a request and reads its reply, over a new connection each time. The next one is opened ahead of the next probe,
 * so that a dying process is detected immediately.
 */
export const createExchangeProber = (
  { host, port, tls }: { readonly host: string; readonly port: number; readonly tls?: Access },
  { send, isLast, readReply }: Exchange,
  { clock, connector, onReset }: ProberOptions,
): Prober => {
  const where = `${host}:${port}`;
  const open = new Set<Socket>();
  let ahead: Line | null = null;
  let closed = false;
  const connect = (): Line => {
    const socket = connector.tcp(host, port, tls);
    const line: Line = { socket, received: [], bytes: 0 };
    open.add(socket);
    socket.on('error', () => undefined); // a probe in flight reports it
    socket.on('data', (part: Uint8Array) => {
      line.bytes += part.length;
      if (line.bytes <= MAX_BODY_BYTES) line.received.push(part);
    });
    socket.once('close', () => open.delete(socket));
    return line;
  };
  const connectAhead = (): void => {
    if (closed || ahead !== null) return;
    const line = connect();
    ahead = line;
    line.socket.once('connect', () =>
      line.socket.once('close', () => {
        if (ahead !== line) return;
        ahead = null;
        if (!closed) onReset();
      }),
    );
  };
  return {
    probe: (fresh, done) => {
      if (fresh) ahead?.socket.destroy();
      const line = ahead === null || ahead.socket.destroyed ? connect() : ahead;
      const { socket, received } = line;
      ahead = null;
      const landing = new Landing(clock, (answer) => {
        socket.destroy();
        done(answer);
        // A caller that asks only once closes us first.
        if (answer.outcome === 'ok') setImmediate(connectAhead);
      });
      const read = (): void => {
        if (line.bytes > MAX_BODY_BYTES) landing.land('http-status', `${where} ${tooLarge()}`);
        if (readReply === undefined || landing.hasLanded) return;
        try {
          const body = readReply(Buffer.concat(received));
          if (body !== null) landing.land('ok', null, { body });
        } catch (cause) {
          landing.land('http-status', withPlace(where, messageOf(cause)));
        }
      };
      socket.once('error', (error) => landing.land(classify(error), withPlace(where, messageOf(error))));
      socket.on('data', read);
      socket.once('end', () => {
        if (received.length === 0 || readReply !== undefined)
          landing.land('reset', `${where} closed the connection without an answer`);
        else landing.land('ok', null, { body: Buffer.concat(received) });
      });
      // Both wait for the connection if necessary.
      if (isLast === true) socket.end(send);
      else socket.write(send);
      return {
        expire: () => {
          if (landing.hasLanded) return;
          const error = `no answer from ${where} after ${landing.elapsedText()}`;
          landing.land('timeout', error);
        },
        hasReachedServer: () => !socket.connecting,
      };
    },
    close: () => {
      closed = true;
      for (const socket of open) socket.destroy();
    },
  };
};

/** Sends a second request once the first one was answered. Both replies are the response. */
export const createSuccession = (first: Prober, second: Prober): Prober => ({
  probe: (fresh, done) => {
    let flight = first.probe(fresh, (before) => {
      if (before.outcome !== 'ok') {
        done(before);
        return;
      }
      flight = second.probe(fresh, (after) => {
        const { rttMs, monoAt, body } = after;
        done({
          ...after,
          sentAt: before.sentAt,
          rttMs: rttMs === null ? null : monoAt - before.monoAt + (before.rttMs ?? 0),
          body: body === null ? null : Buffer.concat([before.body ?? new Uint8Array(), body]),
        });
      });
    });
    return following(() => flight);
  },
  close: () => {
    first.close();
    second.close();
  },
});
