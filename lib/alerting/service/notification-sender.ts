import { createHmac } from 'node:crypto';
import { unescape } from 'node:querystring';

import type { Dispatcher } from 'undici';

import type { Hmac, HttpRequest, RequestChange, Updates } from '#lib/alerting/receivers/receiver-type.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import type { Receipt } from '#lib/alerting/routing/notification-log.ts';
import type { IncidentMessage } from '#lib/alerting/routing/incident-message.ts';
import type { WebhookPayload } from '#lib/alerting/routing/payload.ts';
import type { Integration } from '#lib/alerting/routing/route.ts';
import { hashParts } from '#lib/model/fingerprint.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { describeResponse } from '#lib/runtime/network/describe-response.ts';
import { UNTRACED } from '#lib/traces/propagation/untraced.ts';

import { isPermanentReply, sendMail } from './mail-sender.ts';
import type { PushKeys } from './push-keys.ts';

/** One message to an integration. */
export interface Delivery extends Pick<Integration, 'kind' | 'settings' | 'authorization' | 'timeoutMs'> {
  readonly message: WebhookPayload;
  /** Deduplication key, sent as `Idempotency-Key`. All attempts use the same key. */
  readonly key: string;
  /** Null or absent: the message neither updates another nor is updated. */
  readonly incident?: IncidentMessage | null;
}

/** The outcome of one attempt. `error` is null if the receiver accepted the message. */
export interface Posted {
  readonly status: number | null;
  readonly error: string | null;
  /** The delay that the receiver requested with `Retry-After` (RFC 9110, in seconds); null: none. */
  readonly retryAfterMs: Ms | null;
  /** Whether the receiver may take the message later, if it said so in another way than by an HTTP status. */
  readonly isTemporary?: boolean;
  readonly post?: Receipt['post'];
}

/**
 * Whether a failed message can be retried, like Alertmanager's `Retrier`: there was no response, the server failed
 * (5xx), or it is rate limiting (429, or an error code of its own). Any other response is about the message or its address, so a retry would
 * give the same result.
 */
export const isPassing = ({ status, isTemporary }: Posted): boolean =>
  isTemporary ?? (status === null || status >= 500 || status === 429);

/** Chats respond with the whole message, in which a character can take twelve bytes. */
const ANSWER_BYTES = 128 * 1024;

const hmac: Hmac = (key, text) => createHmac('sha256', key).update(text).digest('base64');

const errorText = (cause: unknown, timeoutMs: Ms): string =>
  cause instanceof Error && cause.name === 'TimeoutError'
    ? `no answer within ${timeoutMs / 1000} s`
    : messageOf(cause);

/** The `Authorization` header for credentials in the URL, as in `http://user:password@host/`; null: none. */
const userOf = (url: string): string | null => {
  const { username, password } = new URL(url);
  if (username === '' && password === '') return null;
  const user = `${unescape(username)}:${unescape(password)}`; // keeps a percent sign that begins no escape
  return `Basic ${Buffer.from(user).toString('base64')}`;
};

const retryAfterOf = (header: string | string[] | undefined): Ms | null =>
  typeof header === 'string' && /^\d{1,9}$/.test(header) ? Number(header) * 1000 : null;

/** The id in the response to a new post; null: there is none, so the post can't be updated. */
const idIn = (answer: string, { id }: Updates): string | null => {
  try {
    return id.parse(JSON.parse(answer));
  } catch {
    return null;
  }
};

/** The outcome of a request, and the body of a successful response if the request needs it. */
interface Exchange {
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
  const advice = request.advice?.[status];
  const error = `${describeResponse(status, received)}${advice === undefined ? '' : `: ${advice}`}`;
  return { posted: { status, error, retryAfterMs: retryAfterOf(headers['retry-after']) } };
};

/** Whether the service may object to what a message contains: with status 400, or with an error code of its own. */
const isContentRefused = ({ status, isTemporary }: Posted): boolean =>
  status === 400 || isTemporary === false;

/** Sends a message after a change to its address or body. */
type Submit = (change?: RequestChange) => Promise<Exchange>;

/** Updates the post of an incident. Creates one if there is none, or the service refuses, as it does for a deleted one. */
const updateOrCreate = async (
  { postId }: IncidentMessage,
  url: string,
  updates: Updates,
  submit: Submit,
): Promise<Posted> => {
  // The receiver may have been edited since, and in another chat the same id belongs to another message.
  const place = `${hashParts([url, updates.chat ?? ''])}:`;
  if (postId?.startsWith(place) === true) {
    const { posted } = await submit(updates.update(postId.slice(place.length)));
    if (posted.error === null) return { ...posted, post: { id: postId, isUpdate: true } };
    if (isPassing(posted)) return posted;
  }
  const { posted, answer = '' } = await submit(updates.create);
  const id = idIn(answer, updates);
  return id === null ? posted : { ...posted, post: { id: `${place}${id}`, isUpdate: false } };
};

/**
 * Sends messages in the format of their receiver type. The timeout covers the whole attempt, redirects aren't
 * followed, and at most 128 KiB of a response are read.
 * @param pushKeys null: messages to browsers fail
 */
export const createNotificationSender = (connector = createConnector(), pushKeys: PushKeys | null = null) => {
  const agent = connector.agent({ keepAliveTimeout: 1000, maxResponseSize: ANSWER_BYTES });
  const encoded = async ({ url, body, push }: HttpRequest) => {
    const text = JSON.stringify(body);
    if (push === undefined) return { headers: { 'content-type': 'application/json' }, body: text };
    if (pushKeys === null) throw new Error('there is no key to sign messages to browsers');
    return pushKeys.seal(url, push, text);
  };
  const exchange = async (
    request: HttpRequest,
    delivery: Delivery,
    signal: AbortSignal,
  ): Promise<Exchange> => {
    const timed = { ...request, ...request.atSending?.(Date.now(), hmac) };
    const content = await encoded(timed);
    const { origin, pathname, search } = new URL(timed.url);
    const authorization = request.authorization ?? delivery.authorization ?? userOf(request.url);
    const response = await agent.request({
      origin,
      path: `${pathname}${search}`,
      method: request.method ?? 'POST',
      signal,
      headers: {
        'user-agent': 'Quorate',
        ...UNTRACED,
        'idempotency-key': delivery.key,
        ...(authorization === null ? {} : { authorization }),
        ...content.headers,
      },
      body: content.body,
    });
    return outcomeOf(request, response);
  };
  const attempt = async (delivery: Delivery, signal: AbortSignal): Promise<Posted> => {
    const request = receiverTypeOf(delivery.kind).request(delivery.settings, delivery.message, Date.now());
    const either = AbortSignal.any([signal, AbortSignal.timeout(delivery.timeoutMs)]);
    if ('mail' in request) {
      await sendMail(request, delivery.key, connector, either);
      return { status: null, error: null, retryAfterMs: null };
    }
    const submit: Submit = async (change) => {
      const post = (usual: HttpRequest) => exchange({ ...usual, ...change?.(usual) }, delivery, either);
      const first = await post({ ...request, ...request.withButton });
      // Telegram, for one, refuses the whole message if its button leads to `localhost`.
      return request.withButton !== undefined && isContentRefused(first.posted) ? post(request) : first;
    };
    const { incident = null } = delivery;
    if (incident === null || request.updates === undefined) return (await submit()).posted;
    return updateOrCreate(incident, request.url, request.updates, submit);
  };
  return {
    /** Never rejects: failures are reported in the result. */
    send: async (delivery: Delivery, signal: AbortSignal): Promise<Posted> => {
      try {
        return await attempt(delivery, signal);
      } catch (cause) {
        const posted = { status: null, error: errorText(cause, delivery.timeoutMs), retryAfterMs: null };
        return isPermanentReply(cause)
          ? {
              ...posted,
              error: `the mail server reported a permanent error: ${posted.error}`,
              isTemporary: false,
            }
          : posted;
      }
    },
    close: (): Promise<void> => agent.destroy(),
  };
};

export type NotificationSender = ReturnType<typeof createNotificationSender>;
