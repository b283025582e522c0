import { createHmac } from 'node:crypto';
import { unescape } from 'node:querystring';

import type { Dispatcher } from 'undici';

import type { Delivery, Posted } from '#lib/alerting/notify/service/delivery.ts';
import { untilAborted } from '#lib/alerting/service/until-aborted.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import { UNTRACED } from '#lib/model/targets/untraced.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { requestStream } from '#lib/runtime/network/request-once.ts';

import type { Hmac, HttpRequest } from '../receiver-type.ts';
import type { PushKeys } from './push-keys.ts';

/** After other redirects, clients ask with GET and without the message, so a success would mean nothing. */
const REPEATING_REDIRECTS = [307, 308];
const MAX_REDIRECTS = 10;

/** Chats respond with the whole message, in which a character can take twelve bytes. */
const ANSWER_BYTES = 128 * 1024;

const hmac: Hmac = (key, text) => createHmac('sha256', key).update(text).digest('base64');

/** The `Authorization` header for credentials in the URL, as in `http://user:password@host/`; null: none. */
const userOf = (url: string): string | null => {
  const { username, password } = new URL(url);
  if (username === '' && password === '') return null;
  const user = `${unescape(username)}:${unescape(password)}`; // keeps a percent sign that begins no escape
  return `Basic ${Buffer.from(user).toString('base64')}`;
};

const retryAfterOf = (header: string | string[] | undefined): Ms | null =>
  typeof header === 'string' && /^\d{1,9}$/.test(header) ? Number(header) * 1000 : null;

/** The outcome of a request, and the body of a successful response if the request needs it. */
export interface Exchange {
  readonly posted: Posted;
  readonly answer?: string;
}

const outcomeOf = async (
  request: HttpRequest,
  { statusCode: status, headers, body }: Dispatcher.ResponseData,
): Promise<Exchange> => {
  if (status >= 200 && status < 300) {
    const posted = { status, error: null, retryAfterMs: null };
    if (request.rejectionIn === undefined && request.updates === undefined) {
      await body.dump({ limit: ANSWER_BYTES });
      return { posted };
    }
    const answer = await body.text().catch(() => '');
    const rejection = request.rejectionIn?.(answer) ?? null;
    if (rejection === null) return { posted, answer };
    const error = `answered ${status}, but rejected the message: ${rejection.reason}`;
    return { posted: { ...posted, error, isTemporary: rejection.isTemporary } };
  }
  if (status >= 300 && status < 400) {
    await body.dump({ limit: ANSWER_BYTES });
    // The path may contain a token.
    const where = URL.parse(String(headers.location), request.url)?.origin ?? 'nowhere';
    const error = `answered ${status}, a redirect to ${where}; give the final address`;
    return { posted: { status, error, retryAfterMs: null } };
  }
  const received = await body.bytes().catch(() => new Uint8Array());
  if (request.updates?.unchanged?.test(Buffer.from(received).toString()) === true)
    return { posted: { status, error: null, retryAfterMs: null } };
  const advice = request.advice?.[status];
  const error = `${describeResponse(status, received)}${advice === undefined ? '' : `: ${advice}`}`;
  const posted = { status, error, retryAfterMs: retryAfterOf(headers['retry-after']) };
  return { posted: status === request.rateLimitStatus ? { ...posted, isTemporary: true } : posted };
};

/** Where the same request is to be sent instead; null: nowhere. */
const redirectOf = (
  { statusCode, headers: { location } }: Dispatcher.ResponseData,
  from: URL,
): URL | null => {
  const to =
    REPEATING_REDIRECTS.includes(statusCode) && typeof location === 'string'
      ? URL.parse(location, from)
      : null;
  return to?.protocol === 'https:' || to?.protocol === from.protocol ? to : null;
};

/**
 * Sends the HTTP requests of messages, with the credentials, TLS settings and proxy of their integration.
 * @param pushKeys null: messages to browsers fail
 */
export const createHttpSender = (connector: Connector, pushKeys: PushKeys | null) => {
  const agent = connector.agent({ keepAliveTimeout: 1000, maxResponseSize: ANSWER_BYTES });
  const encoded = async ({ url, body, push }: HttpRequest) => {
    const text = JSON.stringify(body);
    if (push === undefined) return { headers: { 'content-type': 'application/json' }, body: text };
    if (pushKeys === null) throw new Error('there is no key to sign messages to browsers');
    return pushKeys.seal(url, push, text);
  };
  /** A client for one request; null: the shared one will do. */
  const clientFor = ({ origin }: URL, access: Access, timeoutMs: Ms): Dispatcher | null => {
    const { tls, http } = access;
    if (http === undefined || (tls === null && http.proxy === null)) return null;
    const limits = { maxResponseSize: ANSWER_BYTES, connectTimeout: timeoutMs };
    return connector.client(origin, { ...access, http: { ...http, followRedirects: false } }, limits);
  };
  const exchange = async (
    request: HttpRequest,
    delivery: Delivery,
    signal: AbortSignal,
  ): Promise<Exchange> => {
    const timed = { ...request, ...request.atSending?.(Date.now(), hmac) };
    const content = await encoded(timed);
    const access = {
      ...OPEN_ACCESS,
      ...delivery.connection,
      authorization: delivery.authorization ?? userOf(request.url),
    };
    const credentials = {
      ...(await untilAborted(connector.headers(access), signal)),
      ...request.credentials,
      ...(request.authorization === undefined ? {} : { authorization: request.authorization }),
    };
    const first = new URL(timed.url);
    const sendTo = async (url: URL, redirectsLeft: number): Promise<Exchange> => {
      const client = clientFor(url, access, delivery.timeoutMs);
      try {
        const sending = requestStream(client ?? agent, {
          url,
          method: request.method ?? 'POST',
          signal,
          headers: {
            ...UNTRACED,
            'idempotency-key': delivery.key,
            ...(url.origin === first.origin ? credentials : {}),
            ...content.headers,
          },
          body: content.body,
        });
        const response = await untilAborted(sending, signal);
        const next = redirectsLeft > 0 ? redirectOf(response, url) : null;
        if (next === null) return await outcomeOf(request, response);
        await response.body.dump({ limit: ANSWER_BYTES });
        return await sendTo(next, redirectsLeft - 1);
      } finally {
        client?.destroy().catch(() => undefined);
      }
    };
    return sendTo(first, access.http?.followRedirects === true ? MAX_REDIRECTS : 0);
  };
  return { exchange, close: (): Promise<void> => agent.destroy() };
};
