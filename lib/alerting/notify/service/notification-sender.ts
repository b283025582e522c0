import type { HttpRequest, RequestChange, Updates } from '#lib/alerting/receivers/receiver-type.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import { createHttpSender } from '#lib/alerting/receivers/service/http-sender.ts';
import type { Exchange } from '#lib/alerting/receivers/service/http-sender.ts';
import { createMailSender } from '#lib/alerting/receivers/service/mail-sender.ts';
import type { PushKeys } from '#lib/alerting/receivers/service/push-keys.ts';
import { SettingError } from '#lib/alerting/receivers/writer.ts';
import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { timerMs } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import type { IncidentMessage } from '../incident-message.ts';
import { isPassing } from './delivery.ts';
import type { Delivery, Posted } from './delivery.ts';

const errorText = (cause: unknown, timeoutMs: Ms): string =>
  cause instanceof Error && cause.name === 'TimeoutError'
    ? `no answer within ${timeoutMs / 1000} s`
    : messageOf(cause);

/** The id in the response to a new post; null: there is none, so the post can't be updated. */
const idIn = (answer: string, { id }: Updates): string | null => {
  try {
    return id.parse(JSON.parse(answer));
  } catch {
    return null;
  }
};

/** Whether the service may object to what a message contains: with status 400, or with an error code of its own. */
const isContentRefused = ({ status, error, isTemporary }: Posted): boolean =>
  error !== null && (status === 400 || isTemporary === false);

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
 * Sends messages in the format of their receiver type. The timeout covers the whole attempt.
 * @param pushKeys null: messages to browsers fail
 */
export const createNotificationSender = (connector = createConnector(), pushKeys: PushKeys | null = null) => {
  const { exchange, close } = createHttpSender(connector, pushKeys);
  const sendMail = createMailSender(connector);
  const sendOne = async (delivery: Delivery, signal: AbortSignal): Promise<Posted> => {
    const { kind, settings, message, notice, paging, isLesser } = delivery;
    const dedupKey = paging?.key ?? delivery.dedupKey;
    const request = receiverTypeOf(kind).request(settings, message, Date.now(), {
      notice,
      dedupKey,
      isLesser,
    });
    if ('mail' in request) return sendMail(request, delivery, signal);
    const submit: Submit = async (change) => {
      const post = (usual: HttpRequest) => exchange({ ...usual, ...change?.(usual) }, delivery, signal);
      let last = await post({ ...request, ...request.withButton });
      // Telegram, for one, refuses the whole message if its button leads to `localhost`.
      if ((request.withButton ?? request.fallback) !== undefined && isContentRefused(last.posted))
        last = await post({ ...request, ...request.fallback });
      for (const next of request.followUps ?? [])
        if (last.posted.error === null) last = await post({ ...request, ...next });
      return last;
    };
    const { incident = null } = delivery;
    if (incident === null || request.updates === undefined) return (await submit()).posted;
    return updateOrCreate(incident, request.url, request.updates, submit);
  };
  /** The message comes first, so that a page which can't be closed keeps nobody from being called. */
  const attempt = async (delivery: Delivery, signal: AbortSignal): Promise<Posted> => {
    const either = AbortSignal.any([signal, AbortSignal.timeout(timerMs(delivery.timeoutMs))]);
    let posted = await sendOne(delivery, either);
    const message = { ...delivery.message, status: 'resolved' } as const;
    for (const key of delivery.paging?.closes ?? [])
      if (posted.error === null)
        posted = await sendOne({ ...delivery, message, paging: { key, closes: [] } }, either);
    return posted;
  };
  return {
    /** Never rejects: failures are reported in the result. */
    send: async (delivery: Delivery, signal: AbortSignal): Promise<Posted> => {
      try {
        return await attempt(delivery, signal);
      } catch (cause) {
        const posted = { status: null, error: errorText(cause, delivery.timeoutMs), retryAfterMs: null };
        return cause instanceof SettingError ? { ...posted, isTemporary: false } : posted;
      }
    },
    close,
  };
};

export type NotificationSender = ReturnType<typeof createNotificationSender>;
