import 'server-only';

import { ServerResponse } from 'node:http';
import type { IncomingMessage } from 'node:http';

import { getRequestListener } from '@hono/node-server';
import { RESPONSE_ALREADY_SENT } from '@hono/node-server/utils/response';

import { keepingProxyLogin } from '#lib/http/browser.ts';
import { BufferedResponse } from '#lib/http/buffered-response.ts';
import { compressed } from '#lib/http/compressed.ts';
import { createCors } from '#lib/http/cors.ts';
import { framingHeaders } from '#lib/http/framing.ts';
import { guard } from '#lib/http/guard.ts';
import { malformedPath } from '#lib/http/malformed-path.ts';
import { Problem, retryHeaders } from '#lib/http/problem.ts';
import { withoutPrefix } from '#lib/http/prometheus/prefix.ts';
import { unready } from '#lib/http/prometheus/unready.ts';
import { sendProblem } from '#lib/http/public-read.ts';
import { holdingBody, SMALL_BODY_BYTES } from '#lib/http/request.ts';
import { acceptTail } from '#lib/logs/api/loki/web-socket.ts';
import { withBasePath, withoutBasePath } from '#lib/model/base-path.ts';
import { flags } from '#lib/runtime/flags.ts';
import { statusFramingOrigins } from '#lib/status-pages/api/framing.ts';

import { engineOrNull } from '../handle.ts';
import { respondDirectly } from './direct.ts';
import { handle, isApiPath } from './router.ts';

/** Its routes check the sender by `push-access` instead, before they read the body. */
const HEARTBEATS = /^\/api\/heartbeats(?:\/|$)/;
/** Jobs may know Quorate by any name. The secret in the path is their permission. */
const PINGS = /^\/api\/ping\//;

/** `URL` reads it as a slash and proxies don't, so it could lead out of a path that a proxy publishes. */
const BACKSLASH = /^[^?]*\\/;

const corsHeaders = createCors(flags().corsOrigin);

/** The response that replaces the handler’s; null: the handler responds. */
const instead = async (request: Request, pathname: string): Promise<Response | null> => {
  const malformed = malformedPath(pathname);
  if (malformed !== null) return Response.json(malformed, { status: 400 });
  if (HEARTBEATS.test(pathname) || PINGS.test(pathname)) return null;
  const engine = engineOrNull();
  const rejection = guard(
    request,
    engine?.externalUrl() ?? null,
    engine?.accounts.settings() ?? null,
    corsHeaders(request) !== null,
  );
  if (rejection !== null) return Response.json(rejection.body, { status: rejection.status });
  const text = await unready(pathname, async () => engine !== null && (await engine.data.status()).ready);
  const headers = { 'content-type': 'text/plain; charset=utf-8', ...retryHeaders(503) };
  return text === null ? null : new Response(text, { status: 503, headers });
};

const PROTECTING = { 'x-content-type-options': 'nosniff', 'referrer-policy': 'same-origin' };
/** What every response has. */
const COMMON_HEADERS = { ...framingHeaders('/api', null), ...PROTECTING };

/** The same, but allowed sites may frame a status page. */
const commonFor = (path: string): Readonly<Record<string, string>> =>
  path.startsWith('/status/')
    ? { ...framingHeaders(path, statusFramingOrigins(path)), ...PROTECTING }
    : COMMON_HEADERS;

const headersFor = (request: Request): Readonly<Record<string, string>> => {
  const common = commonFor(new URL(request.url).pathname);
  const cors = corsHeaders(request);
  return cors === null ? common : { ...common, ...cors };
};

const withHeaders = (request: Request, response: Response): Response => {
  for (const [name, value] of Object.entries(headersFor(request))) response.headers.set(name, value);
  return response;
};

/** The response to a request of the API, unless it may not be made or comes too early. It lacks `headersFor`. */
const answer = async (request: Request): Promise<Response> => {
  const written = new URL(request.url).pathname;
  // People type ping URLs into crontabs, where nobody sees a 404.
  const pathname = written.startsWith('/api/ping/') ? written.replace(/\/$/, '') : written;
  const response =
    (await instead(request, pathname)) ?? (await holdingBody(request, () => handle(request, pathname)));
  return keepingProxyLogin(request, response);
};

const respond = async (request: Request): Promise<Response> => withHeaders(request, await answer(request));

/** Accepts the WebSocket of a request for which `isTail` holds. */
export const respondToTail = acceptTail(respond);

const failed = (cause: unknown): Response => {
  console.error(cause);
  return new Response('Internal Server Error', { status: 500 });
};

const send = async (request: Request, { outgoing }: { readonly outgoing: unknown }): Promise<Response> => {
  const response = await compressed(request, withHeaders(request, await answer(request).catch(failed)));
  const parts = response instanceof BufferedResponse ? response.parts : response.status === 204 ? [] : null;
  // What is in memory is written directly, which costs less. An object can't have a header twice, as cookies need.
  if (parts === null || response.headers.has('set-cookie') || !(outgoing instanceof ServerResponse))
    return response;
  outgoing.writeHead(response.status, Object.fromEntries(response.headers));
  for (const part of parts) outgoing.write(part);
  outgoing.end();
  return RESPONSE_ALREADY_SENT;
};
const listen = getRequestListener(send, {
  overrideGlobalObjects: false, // Next.js uses them, too
  errorHandler: () =>
    Response.json(
      { code: 'bad-request', message: 'the address or the Host header of the request isn’t valid' },
      { status: 400 },
    ),
});

/** No page takes a body, but Next.js would buffer it outside of the budget. The API answers with 404. */
const hasLargeBody = ({ headers }: IncomingMessage): boolean =>
  Number(headers['content-length']) > SMALL_BODY_BYTES || headers['transfer-encoding'] !== undefined;

/**
 * Responds to the requests of the API in place of Next.js, which would spend milliseconds of CPU on each.
 * @returns false for pages and their files. Their `url` then has the sub-path, even if a proxy had removed it
 */
export const respondToApi = (incoming: IncomingMessage, outgoing: ServerResponse): boolean => {
  incoming.url = withoutPrefix(withoutBasePath(incoming.url ?? ''));
  if (BACKSLASH.test(incoming.url)) {
    sendProblem(outgoing, COMMON_HEADERS, new Problem('bad-request', 'write a backslash in a path as %5C'));
    return true;
  }
  const path = incoming.url.split('?', 1)[0] ?? '';
  if (respondDirectly(incoming, outgoing, commonFor(path))) return true;
  if (!isApiPath(path) && (incoming.method === 'GET' || !hasLargeBody(incoming))) {
    incoming.url = withBasePath(incoming.url);
    return false;
  }
  void listen(incoming, outgoing);
  return true;
};
