import { AsyncLocalStorage } from 'node:async_hooks';
import { subscribe } from 'node:diagnostics_channel';
import { IncomingMessage, Server, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';

import type { Ms } from '#lib/model/time.ts';

import { closeIfScarce, limitConnections } from './file-reserve.ts';

const HEADERS_TIMEOUT_MS: Ms = 15_000;
/** For a whole request with its body: 4 MiB, the largest body that a handler reads, at 1 Mbit/s. */
const REQUEST_TIMEOUT_MS: Ms = 40_000;
/**
 * A connection without any progress for this long is closed, so that a client that never reads can't hold a large
 * response in memory. Longer than the longest query, which sends nothing for two minutes.
 */
const STALLED_MS: Ms = 150_000;
/** 10,000 nodes that push over their own connections, and 2,000 for users and other clients. */
const MAX_CONNECTIONS = 12_000;

/**
 * Methods that a `Request` can't have (Fetch Standard, "forbidden method"). Next.js fails on them, but responds
 * with 405 to other unknown methods.
 */
const FORBIDDEN_METHODS = new Set(['CONNECT', 'TRACE', 'TRACK']);

const KEY = Symbol.for('quorate.http-response');
type Slot = { [KEY]?: AsyncLocalStorage<ServerResponse> };
const slot = globalThis as typeof globalThis & Slot; // one per process, even if the bundler copies this module
const responses = (slot[KEY] ??= new AsyncLocalStorage());

/**
 * Limits the resources that slow and idle clients can hold, and provides each request's `ServerResponse`. In
 * development, Next.js creates the server and doesn't expose it, but Node publishes it on the diagnostics channel
 * `http.server.request.start`.
 * @param stalledMs limit for connections without progress; a handler may set its own with `setTimeout`
 */
export const superviseHttpServer = (stalledMs = STALLED_MS): void =>
  subscribe('http.server.request.start', (message) => {
    if (typeof message !== 'object' || message === null) return;
    if ('server' in message && message.server instanceof Server) {
      message.server.headersTimeout = HEADERS_TIMEOUT_MS;
      message.server.requestTimeout = REQUEST_TIMEOUT_MS;
      limitConnections(message.server, MAX_CONNECTIONS);
    }
    if (
      'request' in message &&
      message.request instanceof IncomingMessage &&
      FORBIDDEN_METHODS.has(message.request.method ?? '')
    )
      message.request.method = 'UNKNOWN';
    if ('response' in message && message.response instanceof ServerResponse) {
      message.response.setTimeout(stalledMs);
      closeIfScarce(message.response);
      responses.enterWith(message.response);
    }
  });

/**
 * Accepts the WebSockets of some requests. All other upgrades are handled as before.
 * @param isOurs whether a request is one of them
 * @param accept responds on the socket. Its request is the current one, as for ordinary requests
 */
export const acceptWebSockets = (
  isOurs: (request: IncomingMessage) => boolean,
  accept: (request: IncomingMessage, socket: Duplex, head: Buffer) => void,
): void => {
  const servers = new WeakSet<Server>();
  subscribe('http.server.request.start', (message) => {
    const server =
      typeof message === 'object' && message !== null && 'server' in message ? message.server : null;
    if (!(server instanceof Server) || servers.has(server)) return;
    servers.add(server);
    const upgrade = (request: IncomingMessage, socket: Duplex, head: Buffer): void => {
      if (!isOurs(request)) return;
      const response = new ServerResponse(request);
      response.assignSocket(request.socket);
      responses.run(response, () => accept(request, socket, head));
    };
    server.on('upgrade', upgrade);
    Object.assign(server, {
      shouldUpgradeCallback: (request: IncomingMessage) =>
        server.listenerCount('upgrade') > 1 || isOurs(request),
    });
  });
};

/** Node's response to the current request; null outside of a request. */
export const currentResponse = (): ServerResponse | null => responses.getStore() ?? null;

/**
 * Lets a function respond to requests before Next.js, which takes milliseconds of CPU for each. For the few routes that
 * other servers call all the time.
 * @param respond returns false to leave a request to Next.js
 */
export const respondFirst = (
  respond: (request: IncomingMessage, response: ServerResponse) => boolean,
): void => {
  const servers = new WeakSet<Server>();
  subscribe('http.server.request.start', (message) => {
    const server =
      typeof message === 'object' && message !== null && 'server' in message ? message.server : null;
    if (!(server instanceof Server) || servers.has(server)) return;
    servers.add(server);
    const others = server.listeners('request');
    server.removeAllListeners('request');
    server.on('request', (request, response) => {
      if (!respond(request, response))
        for (const other of others) Reflect.apply(other, server, [request, response]);
    });
  });
};
