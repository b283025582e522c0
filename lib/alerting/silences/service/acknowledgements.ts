import { noticeOf } from '#lib/alerting/notice/notice.ts';
import type { Notice } from '#lib/alerting/notice/notice.ts';
import type { Known } from '#lib/alerting/notice/topic.ts';
import { routedAlertOf } from '#lib/alerting/notify/service/notifications.ts';
import type { Notifications } from '#lib/alerting/notify/service/notifications.ts';
import type { Routing } from '#lib/alerting/notify/service/outbox-row.ts';
import type { ResponseLinks } from '#lib/alerting/notify/service/response-links.ts';
import { clusterOf } from '#lib/alerting/rules/cluster-label.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import { acknowledgedUntil } from '#lib/events/projection.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import type { HistoryReads } from '#lib/events/service/history.ts';
import { loadLanguage } from '#lib/messages/for-notifications.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Text } from '#lib/model/text.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

import { withFollowers } from '../followers.ts';

export interface AcknowledgeRequest {
  /** Ids. Those that don't fire any more are left out. */
  readonly alerts: readonly string[];
  /** Who takes care of them; null: nobody does any more. */
  readonly by: string | null;
  /** When others are notified again; null: not before the alert resolved and fires again. */
  readonly until: Ms | null;
  readonly actor: string;
}

export interface AcknowledgementsService {
  /** Records who takes care of alerts. Messages about them aren't repeated meanwhile. */
  acknowledge(request: AcknowledgeRequest): Promise<void>;
  /**
   * The alerts of the message whose link has this token, as far as they still fire, and those that follow from them.
   * @throws if the token is invalid or has expired
   */
  linked(token: string): Promise<readonly string[]>;
  /** What a message would say of these alerts now. */
  noticeOn(alertIds: readonly string[], lang: Lang): Promise<Notice>;
}

export interface AcknowledgementsOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly projection: () => Projection;
  readonly history: () => Pick<HistoryReads, 'message'>;
  readonly notifications: Pick<Notifications, 'recentMessages' | 'placed'>;
  readonly links: ResponseLinks;
  readonly alertOf: (id: string) => Alert | null;
  readonly known: () => Known;
  readonly routing: () => Routing;
}

/** The value that all of them share; null: they differ. */
const shared = (values: readonly (string | null)[]): string | null =>
  new Set(values).size === 1 ? (values[0] ?? null) : null;

const titleOf = (alerts: readonly AlertStatus[], by: string | null, until: Ms | null): Text => {
  const about = { rule: alerts[0]?.rule ?? '', more: alerts.length - 1 };
  if (by === null) return message('alert.released', about);
  return until === null
    ? message('alert.acknowledged', { ...about, by })
    : message('alert.acknowledged.until', { ...about, by, until: new Date(until).toISOString() });
};

export const createAcknowledgements = (options: AcknowledgementsOptions): AcknowledgementsService => {
  const { clock, log, projection, history, links } = options;
  return {
    acknowledge: async ({ alerts: ids, by, until, actor }) => {
      await log.apply((at, event) => {
        if (until !== null && until <= at) throw refusal('bad-request', "end time can't be in the past");
        const alerts = [...new Set(ids)].flatMap((id) => projection().alerts.get(id) ?? []);
        // An alert that nobody acknowledged must not escalate later because others of its group are released.
        const firing = alerts.filter(
          (alert) => alert.state !== 'pending' && (by !== null || acknowledgedUntil(alert) > at),
        );
        if (firing.length === 0)
          throw refusal(
            'not-found',
            `none of these alerts ${by === null ? 'is acknowledged' : 'fires'} any more`,
          );
        const before = firing[0]?.acknowledgement?.by ?? actor;
        const draft: EventDraft = {
          kind: 'alert.acknowledged',
          severity: 'info',
          cluster: shared(firing.map(({ labels }) => clusterOf(labels))),
          node: shared(firing.map(({ labels }) => labels.node ?? null)),
          title: titleOf(firing, by, until),
          detail: {
            alerts: firing.map(({ id }) => id),
            acknowledgement: { by: by ?? before, at, until: by === null ? at : until },
          },
        };
        return { change: { events: [event(draft, actor)] }, result: undefined };
      });
    },
    noticeOn: async (ids, lang) => {
      await loadLanguage(lang);
      const routing = options.routing();
      const alerts = ids
        .flatMap((id) => options.alertOf(id) ?? [])
        .map((alert) => routedAlertOf(options.notifications.placed(alert), routing));
      const { externalUrl } = routing;
      return noticeOf(alerts, { ...options.known(), lang, at: clock.wall(), externalUrl, heard: new Set() });
    },
    linked: async (token) => {
      const key = links.keyOf(token, clock.wall());
      if (key === null)
        throw refusal('invalid-token', 'this link is invalid or older than a day; open the alert instead');
      const sent = options.notifications.recentMessages.get(key) ?? (await history().message(key));
      const lasting = (sent?.alerts ?? [])
        .flatMap((id) => projection().alerts.get(id) ?? [])
        // An alert that has resolved and fires again is a new one, which the reader of the message doesn't know.
        .filter(({ firedAt }) => (firedAt ?? Infinity) <= (sent?.createdAt ?? 0));
      return withFollowers(lasting, projection()).map(({ id }) => id);
    },
  };
};
