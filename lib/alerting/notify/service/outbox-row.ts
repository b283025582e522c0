import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import { noticeOf, withTitles } from '#lib/alerting/notice/notice.ts';
import type { Notice } from '#lib/alerting/notice/notice.ts';
import type { Known } from '#lib/alerting/notice/topic.ts';
import { receiverTypeOf } from '#lib/alerting/receivers/registry.ts';
import { summaryAnnotations } from '#lib/alerting/summary-annotations.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import type { Summary } from '#lib/events/projection.ts';
import { forNotifications } from '#lib/messages/for-notifications.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Text } from '#lib/model/text.ts';
import { namesBy, NO_NAMING } from '#lib/model/titles.ts';
import type { NameOf } from '#lib/model/titles.ts';
import type { OutboxRow } from '#lib/storage/state/state-store.ts';

import type { Notification } from '../alert-group.ts';
import type { InhibitRule } from '../inhibit.ts';
import type { NotificationLogEntry } from '../notification-log.ts';
import { pagingOf } from '../pages.ts';
import type { Paging } from '../pages.ts';
import { compareAlerts, webhookPayload } from '../payload.ts';
import type { WebhookPayload } from '../payload.ts';
import type { Rotation } from '../rotation.ts';
import type { Receiver, Route } from '../route.ts';

export interface Routing {
  readonly routes: readonly Route[];
  readonly receivers: ReadonlyMap<string, Receiver>;
  readonly inhibitRules: readonly InhibitRule[];
  readonly rotations: readonly Rotation[];
  readonly externalUrl: string;
  readonly externalLabels: Labels;
}

/** A message as it is stored. Those of earlier versions have only the webhook's fields. */
export type StoredMessage = WebhookPayload &
  Pick<NotificationLogEntry, 'integration' | 'dedupKey'> &
  Pick<Notification, 'isLesser'> & {
    readonly paging?: Paging;
    readonly notice?: Notice;
    /** It only tells a person of alerts that began and ended unheard. */
    readonly isMissed?: true;
  };

export const storedMessageIn = ({ payload }: OutboxRow): StoredMessage =>
  JSON.parse(zstdDecompressSync(payload).toString()) as StoredMessage; // written by `outboxRow`

/** The alerts of an incident share its summary. */
const withSummary = (
  message: WebhookPayload,
  summary: Summary | undefined,
  nameOf: NameOf,
  today: Date,
): WebhookPayload => {
  if (summary === undefined || message.status !== 'firing') return message;
  const render = (text: Text): string => forNotifications('en')(text, nameOf, today);
  const title = render(summary.title);
  const affected = summary.subjects
    .flatMap(({ kind, name }) => (kind === 'cluster' || kind === 'service' ? nameOf(kind, name) : []))
    .join(', ');
  const own = { incident_title: title, affected, ...summaryAnnotations(summary, render) };
  return { ...message, commonAnnotations: { summary: title, ...message.commonAnnotations, ...own } };
};

/** Copies the result, because zlib returns a view of a larger buffer. */
const compress = (payload: object): Uint8Array => Uint8Array.from(zstdCompressSync(JSON.stringify(payload)));

/**
 * The message for a notification, in Alertmanager's webhook format and with what it tells a person. It is written in the format of its receiver when
 * it is sent. None if the receiver no longer exists.
 * @param summary that of the group's incident
 */
export const outboxRow = (
  notification: Notification,
  { receivers, externalUrl }: Pick<Routing, 'receivers' | 'externalUrl'>,
  known: Known = { naming: NO_NAMING, projection: emptyProjection },
  summary?: Summary,
): OutboxRow[] => {
  const { group, alerts, at, key, heard = new Set() } = notification;
  const receiver = receivers.get(group.receiver);
  const integration = receiver?.integrations[group.webhook];
  if (receiver === undefined || integration === undefined) return [];
  const { isPager = false, isForPrograms = false } = receiverTypeOf(integration.kind);
  const titled = { ...notification, alerts: alerts.map((alert) => withTitles(alert, known)) };
  const { lang = 'en', isImported } = receiver;
  const paging = pagingOf(group.pages ?? []);
  const isMissed =
    !isForPrograms &&
    !isPager &&
    isImported !== true &&
    alerts.every(({ id, endsAt }) => endsAt !== null && !heard.has(id));
  return [
    {
      key,
      receiver: group.receiver,
      webhook: group.webhook,
      groupId: group.id,
      payload: compress({
        ...withSummary(
          webhookPayload(titled, receiver.name, externalUrl, integration.maxAlerts, isPager),
          summary,
          namesBy(known.naming.titles),
          new Date(at),
        ),
        ...(!isForPrograms && {
          notice: {
            ...noticeOf(alerts.toSorted(compareAlerts), { ...known, lang, at, externalUrl, heard }),
            isImported,
          },
        }),
        ...(isMissed && { isMissed }),
        integration: group.integration,
        dedupKey: group.dedupKey,
        isLesser: notification.isLesser,
        ...(isPager && { paging: integration.sendResolved ? paging : { ...paging, closes: [] } }),
      }),
      alerts: alerts.map((alert) => alert.id),
      state: 'waiting',
      attempts: 0,
      nextAt: at,
      createdAt: at,
      settledAt: null,
      lastError: null,
    },
  ];
};
