import { AsyncLocalStorage } from 'node:async_hooks';
import { ServerResponse } from 'node:http';
import type { IncomingMessage, Server } from 'node:http';
import type { Duplex } from 'node:stream';

import type { Ms } from '#lib/model/time.ts';
import { closeIfScarce, limitConnections } from '#lib/runtime/file-reserve.ts';
import { perProcess } from '#lib/runtime/per-process.ts';

import { markForwarded } from './forwarded.ts';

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

const responses = perProcess('http-response', new AsyncLocalStorage<ServerResponse>());

/**
 * Limits the resources that slow and idle clients can hold, marks forwarded requests, and provides each
 * request's `ServerResponse`.
 * @param stalledMs limit for connections without progress; a handler may set its own with `setTimeout`
 */
export const superviseHttpServer = (server: Server, stalledMs = STALLED_MS): void => {
  server.headersTimeout = HEADERS_TIMEOUT_MS;
  server.requestTimeout = REQUEST_TIMEOUT_MS;
  limitConnections(server, MAX_CONNECTIONS);
  server.prependListener('request', (request, response) => {
    if (FORBIDDEN_METHODS.has(request.method ?? '')) request.method = 'UNKNOWN';
    markForwarded(request);
    response.setTimeout(stalledMs);
    closeIfScarce(response);
    responses.enterWith(response);
  });
};

/**
 * Accepts the WebSockets of some requests. The server's `shouldUpgradeCallback` should refuse all others.
 * @param isOurs whether a request is one of them
 * @param accept responds on the socket. Its request is the current one, as for ordinary requests
 */
export const acceptWebSockets = (
  server: Server,
  isOurs: (request: IncomingMessage) => boolean,
  accept: (request: IncomingMessage, socket: Duplex, head: Buffer) => void,
): void => {
  server.on('upgrade', (request, socket, head) => {
    if (!isOurs(request)) return;
    markForwarded(request);
    const response = new ServerResponse(request);
    response.assignSocket(request.socket);
    responses.run(response, () => accept(request, socket, head));
  });
};

/** Node's response to the current request; null outside of a request. */
export const currentResponse = (): ServerResponse | null => responses.getStore() ?? null;

const fromReplicas = perProcess('http-from-replicas', new WeakSet<IncomingMessage>());

/** Notes that another replica has passed a request on, so that the last entry of its `X-Forwarded-For` is true. */
export const trustSender = (request: IncomingMessage): void => void fromReplicas.add(request);

/**
 * The other end of the current request's connection. Another replica counts as this machine, which is a trusted proxy,
 * and so does a call without a connection.
 */
export const currentPeer = (): string => {
  const request = currentResponse()?.req;
  return request === undefined || fromReplicas.has(request)
    ? '127.0.0.1'
    : (request.socket.remoteAddress ?? '');
};
