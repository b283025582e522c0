import { randomUUID } from 'node:crypto';

import { linkTo } from '#lib/alerting/link.ts';
import { noticeIn } from '#lib/alerting/notice/notice.ts';
import type { Notice } from '#lib/alerting/notice/notice.ts';
import { webhookPayload } from '#lib/alerting/notify/payload.ts';
import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import type { Integration, Receiver } from '#lib/alerting/notify/route.ts';
import type { NotificationSender } from '#lib/alerting/notify/service/notification-sender.ts';
import type { AlertContent, ReceiverTested } from '#lib/alerting/service/services.ts';
import { forNotifications, loadLanguage } from '#lib/messages/for-notifications.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message as text } from '#lib/messages/message.ts';
import type { Clock } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

/** The user waits for the response, and the call times out after 10 s. */
const MAX_WAIT_MS = 5000;
const NEVER_STOPS = new AbortController().signal;

const testAlert = (lang: Lang): AlertContent => ({
  labels: { alertname: 'QuorateTest', severity: 'info' },
  annotations: { summary: forNotifications(lang)(text('notice.test')) },
});

/** A message with one alert that fires now. */
export const testMessage = (
  { name: receiver, lang = 'en', isImported }: Pick<Receiver, 'name' | 'lang' | 'isImported'>,
  key: string,
  at: number,
  externalUrl: string,
  { labels, annotations }: AlertContent = testAlert(lang),
): { readonly message: WebhookPayload; readonly notice: Notice } => {
  const { alertname: name = '' } = labels;
  const alert = {
    id: key,
    labels,
    annotations,
    startsAt: at,
    endsAt: null,
    changedAt: at,
    generatorUrl: linkTo(externalUrl),
  };
  const group = {
    id: key,
    receiver,
    webhook: 0,
    key: `{}:{alertname=${JSON.stringify(name)}}`,
    labels: { alertname: name },
    nextFlushAt: at,
    lastDelivery: null,
    inFlight: [],
  };
  const message = webhookPayload({ key, group, at, alerts: [alert] }, receiver, externalUrl, 0);
  return { message, notice: { ...noticeIn(message, lang), ...(isImported && { isImported }) } };
};

/** Sends a test message to an integration immediately, without the outbox, and records the attempt in the event log. */
export const testIntegration = async (
  receiver: Receiver,
  integration: Integration,
  around: {
    readonly clock: Clock;
    readonly log: StateLog;
    readonly sender: NotificationSender;
    readonly externalUrl: string;
  },
  actor: string,
  alert?: AlertContent,
): Promise<ReceiverTested> => {
  const { clock, log, sender, externalUrl } = around;
  await loadLanguage(receiver.lang);
  const key = `test-${randomUUID()}`;
  const test = testMessage(receiver, key, clock.wall(), externalUrl, alert);
  const began = clock.mono();
  const timeoutMs = Math.min(integration.timeoutMs, MAX_WAIT_MS);
  const posted = await sender.send({ ...integration, ...test, timeoutMs, key }, NEVER_STOPS);
  const elapsedMs = clock.mono() - began;
  const isSent = posted.error === null;
  const kind = isSent ? 'notification.sent' : 'notification.failed';
  const stored = log.apply((_at, event) => {
    const draft = {
      kind,
      severity: isSent ? 'info' : 'warning',
      cluster: null,
      node: null,
      title: text(
        `${kind}.test`,
        isSent ? { receiver: receiver.name } : { receiver: receiver.name, error: posted.error },
      ),
      detail: { key, receiver: receiver.name, status: posted.status, error: posted.error, isTest: true },
    } as const;
    return { change: { events: [event(draft, actor)] }, result: undefined };
  });
  stored.catch(() => undefined); // rejects only during shutdown
  return { status: posted.status, error: posted.error, elapsedMs };
};
