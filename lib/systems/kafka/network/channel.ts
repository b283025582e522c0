import { setMaxListeners } from 'node:events';
import type { Socket } from 'node:net';

import type { Ms } from '#lib/model/time.ts';
import type { ProberOptions } from '#lib/probes/probe-result.ts';
import { sendThrough } from '#lib/runtime/network/gate/send.ts';

import { callOver, QUORUM_API } from '../requests.ts';
import type { Channel } from '../requests.ts';
import { connectKafka } from './connection.ts';
import type { KafkaLibrary } from './connection.ts';
import type { KafkaPlace } from './mechanisms.ts';

/**
 * Connects to a node.
 * @param stop ends the requests, and closes the connection
 * @param timeoutMs for the login and for each request; the connection is of no use after one has failed
 */
export type OpenChannel = (
  place: KafkaPlace,
  options: ProberOptions & { readonly onSocket: (socket: Socket) => void },
  stop: AbortSignal,
  timeoutMs?: Ms,
) => Promise<Channel & { readonly library: KafkaLibrary }>;

/** A broker holds a forwarded request while the controller is away. It must still be asked for its partitions then. */
const FORWARDED = 'a request for the controller';
const LOCAL = 'a read of the cluster';

/** For heartbeats, which keep their pace. */
export const openPlainChannel: OpenChannel = async (place, options, stop, timeoutMs) => {
  const { library, connection } = await connectKafka(place, options, stop, timeoutMs);
  const close = (error: unknown): never => {
    connection.close(() => undefined);
    throw error;
  };
  const call = callOver(library, connection);
  return { library, connection, call: (api, ...request) => call(api, ...request).catch(close) };
};

/**
 * For reading the whole cluster, which any broker can answer. Requests that the gate holds back fail at once,
 * so that the caller can turn to another broker.
 */
export const openAwaitedChannel: OpenChannel = async (place, options, stop, timeoutMs) => {
  const { connector, clock, caller } = options;
  const own = new AbortController();
  setMaxListeners(0, stop);
  let socket: Socket | undefined;
  let open = 0;
  const closeIfIdle = (): void => void (open === 0 && own.abort());
  const send = <T>(slot: string, name: string, work: () => Promise<T>): Promise<T> => {
    const timeout = new AbortController();
    const timer = timeoutMs === undefined ? undefined : setTimeout(() => timeout.abort(), timeoutMs).unref();
    const request = {
      slot,
      name,
      caller,
      isPipelined: true,
      abort: () => own.abort(),
      kept: () => (socket?.connecting === false ? { progress: socket.bytesRead } : null),
      run: () => {
        open += 1;
        return work().finally(() => (open -= 1));
      },
    };
    const queue = connector.gate.queue(`${place.host}:${place.port}`, clock, caller);
    return sendThrough(queue, request, AbortSignal.any([stop, timeout.signal]))
      .catch((error: unknown) => {
        closeIfIdle();
        throw error;
      })
      .finally(() => clearTimeout(timer));
  };
  stop.addEventListener('abort', closeIfIdle, { once: true, signal: own.signal });
  const onSocket = (opened: Socket): void => options.onSocket((socket = opened));
  const { library, connection } = await send(LOCAL, 'the login', () =>
    connectKafka(place, { ...options, onSocket }, own.signal),
  );
  const call = callOver(library, connection);
  return {
    library,
    connection,
    call: (api, ...request) =>
      send(api.key === QUORUM_API ? FORWARDED : LOCAL, `API ${api.key}`, () => call(api, ...request)),
  };
};
