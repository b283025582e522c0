import 'server-only';

import type { IncomingMessage, ServerResponse } from 'node:http';
import type { Socket } from 'node:net';

import { admit } from '#lib/accounts/api/access.ts';
import { EMBED_CORS } from '#lib/http/framing.ts';
import { guard } from '#lib/http/guard.ts';
import { Problem } from '#lib/http/problem.ts';
import { replyOf } from '#lib/http/prometheus/envelope.ts';
import { isForm, withFormFirst } from '#lib/http/prometheus/params.ts';
import { hasBeenReady } from '#lib/http/prometheus/unready.ts';
import { sendShared } from '#lib/http/public-read.ts';
import { outlineOf, SMALL_BODY_BYTES } from '#lib/http/request.ts';
import type { RequestOutline } from '#lib/http/request.ts';
import type { Description } from '#lib/http/route.ts';
import { sendParts } from '#lib/http/send-parts.ts';
import { MAX_WRITE_BYTES, receiveWrite, writeRoute } from '#lib/metrics/api/write.ts';
import { EVALUATIONS } from '#lib/query/api/query.ts';

import { engineOrNull } from '../handle.ts';
import { findPublic } from './router.ts';

type Common = Readonly<Record<string, string>>;

/** Whether a request may use all of a route. Requests that may need CORS headers, or have a rate limit, never count. */
const isAllowed = (request: RequestOutline, route: Description): boolean => {
  const engine = engineOrNull();
  if (engine === null || !hasBeenReady() || request.headers.has('origin')) return false;
  if (guard(request, engine.externalUrl(), engine.accounts.settings()) !== null) return false;
  const sender = admit(request, route);
  return !(sender instanceof Problem) && sender.cluster === null && sender.kind !== 'anonymous';
};

const isPostUpTo = ({ method, headers }: IncomingMessage, maxBytes: number): boolean =>
  method === 'POST' && Number(headers['content-length']) <= maxBytes;

const bodyOf = (incoming: IncomingMessage): Promise<Buffer> =>
  new Promise((resolve, reject) => {
    const chunks: Buffer[] = [];
    incoming
      .on('data', (chunk: Buffer) => chunks.push(chunk))
      .on('end', () => resolve(Buffer.concat(chunks)))
      .on('error', reject);
  });

const write = (incoming: IncomingMessage, outgoing: ServerResponse, common: Common): boolean => {
  const request = outlineOf(incoming);
  if (!isPostUpTo(incoming, MAX_WRITE_BYTES) || !isAllowed(request, writeRoute)) return false;
  void receiveWrite(request.headers, () => bodyOf(incoming)).then(({ status, text, headers }) => {
    const type = text === null ? {} : { 'content-type': 'text/plain; charset=utf-8' };
    outgoing.writeHead(status, { ...common, ...type, ...headers }).end(text);
  });
  return true;
};

const closings = new WeakMap<Socket, AbortSignal>();

/** Aborts when a connection closes. All its requests share it. */
const closingOf = (socket: Socket): AbortSignal => {
  const known = closings.get(socket);
  if (known !== undefined) return known;
  const closing = new AbortController();
  closings.set(socket, closing.signal);
  socket.once('close', () => closing.abort());
  return closing.signal;
};

const query = (incoming: IncomingMessage, outgoing: ServerResponse, common: Common): boolean => {
  const { url = '', method, headers, socket } = incoming;
  const path = url.split('?', 1)[0] ?? '';
  const evaluation = EVALUATIONS.get(path);
  if (evaluation === undefined) return false;
  const hasForm = isPostUpTo(incoming, SMALL_BODY_BYTES) && isForm(headers['content-type'] ?? '');
  if (!(hasForm || method === 'GET') || !isAllowed(outlineOf(incoming), evaluation.route)) return false;
  const signal = closingOf(socket);
  void replyOf(async () => {
    const inAddress = new URLSearchParams(url.slice(path.length));
    const parameters = hasForm ? withFormFirst((await bodyOf(incoming)).toString(), inAddress) : inAddress;
    return evaluation.answer(parameters, signal);
  }).then(({ status, headers: own, parts }) => sendParts(outgoing, status, { ...common, ...own }, parts));
  return true;
};

const publicRead = (incoming: IncomingMessage, outgoing: ServerResponse, common: Common): boolean => {
  const found = incoming.method === 'GET' ? findPublic(incoming.url?.split('?', 1)[0] ?? '') : null;
  const engine = engineOrNull();
  if (found === null || engine === null) return false;
  const [{ access, readPublic }, params] = found;
  const request = outlineOf(incoming);
  if (readPublic === undefined || guard(request, engine.externalUrl(), engine.accounts.settings()) !== null)
    return false;
  const headers = access === 'embed' ? { ...common, ...EMBED_CORS } : common;
  void sendShared(request, outgoing, headers, () => readPublic(request, params));
  return true;
};

/**
 * Responds to remote writes, queries and public reads that pass all checks of their route, without a `Request` and a `Response`.
 * These would take a tenth of the CPU time of a write, and a fifth of that of a small query.
 * @param common the headers of every response
 * @returns false for all other requests, which take the usual way, also to be refused
 */
export const respondDirectly = (
  incoming: IncomingMessage,
  outgoing: ServerResponse,
  common: Common,
): boolean =>
  (incoming.url === writeRoute.path ? write : query)(incoming, outgoing, common) ||
  publicRead(incoming, outgoing, common);
