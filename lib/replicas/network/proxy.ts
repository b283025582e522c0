import type { ClientRequest, IncomingHttpHeaders, IncomingMessage, ServerResponse } from 'node:http';
import { pipeline } from 'node:stream';
import type { Duplex } from 'node:stream';

import { isLoopbackAddress } from '#lib/http/client-address.ts';
import { retryHeaders } from '#lib/http/problem.ts';

import type { PeerAddress, PeerClient } from './peer-client.ts';

/** Passes requests on to the leader. They keep their `Host` and `Origin`, so that it checks them as its own. */

/** They describe one connection (RFC 9110, section 7.6.1). Node.js has answered `Expect` already. */
const HOP_BY_HOP = new Set(['connection', 'keep-alive', 'proxy-connection', 'te', 'upgrade', 'expect']);

const endToEnd = (headers: IncomingHttpHeaders): IncomingHttpHeaders =>
  Object.fromEntries(Object.entries(headers).filter(([name]) => !HOP_BY_HOP.has(name)));

export interface Upstream {
  readonly client: PeerClient;
  readonly to: PeerAddress;
  /** Aborts when it no longer leads, so that nobody waits for a frozen replica. */
  readonly signal: AbortSignal;
}

const pass = (
  { method, url, headers, socket }: IncomingMessage,
  { client, to, signal }: Upstream,
  more: IncomingHttpHeaders = {},
): ClientRequest =>
  client.open(to, {
    method,
    path: url,
    signal,
    headers: {
      ...endToEnd(headers),
      ...more,
      // To the leader, a replica is this machine. The header would turn a local request into a forwarded one.
      ...(!isLoopbackAddress(socket.remoteAddress ?? '') && {
        'x-forwarded-for': [headers['x-forwarded-for'] ?? [], socket.remoteAddress ?? 'unknown']
          .flat()
          .join(', '),
      }),
    },
  });

/** Responds that no leader can be reached. A browser tries again by itself. */
export const refuse = ({ headers }: IncomingMessage, response: ServerResponse): void => {
  const message = 'This replica of Quorate can’t reach a leader. A takeover takes a few seconds.';
  const isPage = headers.accept?.includes('text/html') === true;
  response
    .writeHead(503, {
      ...retryHeaders(503),
      refresh: '2',
      'content-type': `${isPage ? 'text/plain' : 'application/json'}; charset=utf-8`,
    })
    .end(isPage ? `${message}\n` : JSON.stringify({ code: 'not-ready', message }));
};

export const forward = (request: IncomingMessage, response: ServerResponse, upstream: Upstream): void => {
  const passed = pass(request, upstream);
  passed.on('response', (answer) => {
    const { 'transfer-encoding': _framing, ...headers } = endToEnd(answer.headers);
    response.writeHead(answer.statusCode ?? 502, headers).flushHeaders();
    pipeline(answer, response, () => undefined); // either side may leave
  });
  passed.on('error', () => {
    request.resume();
    if (!response.headersSent) refuse(request, response);
  });
  response.once('close', () => {
    if (!response.writableFinished || !request.complete) passed.destroy();
  });
  request.pipe(passed);
};

const headOf = ({ statusCode, statusMessage }: IncomingMessage, headers: IncomingHttpHeaders): string =>
  [
    `HTTP/1.1 ${statusCode} ${statusMessage}`,
    ...Object.entries(headers).map(([name, value]) => `${name}: ${String(value)}`),
    '\r\n',
  ].join('\r\n');

/** The same for a WebSocket. @param upstream null: there is no leader */
export const forwardUpgrade = (
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
  upstream: Upstream | null,
): void => {
  const fail = (): void => void socket.end('HTTP/1.1 503 Service Unavailable\r\nconnection: close\r\n\r\n');
  socket.on('error', () => socket.destroy());
  if (upstream === null) return fail();
  const passed = pass(request, upstream, { connection: 'upgrade', upgrade: request.headers.upgrade });
  passed.on('upgrade', (answer, other, otherHead) => {
    const end = (): void => {
      upstream.signal.removeEventListener('abort', end);
      for (const each of [socket, other]) each.destroy();
    };
    upstream.signal.addEventListener('abort', end);
    socket.write(headOf(answer, answer.headers));
    socket.write(otherHead);
    other.write(head);
    pipeline(other, socket, end);
    pipeline(socket, other, () => undefined); // the other direction ends both
  });
  passed.on('response', (answer) => {
    const { 'transfer-encoding': _framing, ...headers } = answer.headers;
    socket.write(headOf(answer, { ...headers, connection: 'close' }));
    pipeline(answer, socket, () => socket.destroy());
  });
  passed.on('error', fail).end();
};
