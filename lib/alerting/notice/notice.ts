import { titleAnnotations } from '#lib/alerting/alert-titles.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { oneLine } from '#lib/model/strings/shorten.ts';
import { NO_NAMING } from '#lib/model/titles.ts';

import { alertSeverity, severityRank } from '../notify/message-severity.ts';
import type { WebhookPayload } from '../notify/payload.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { withoutFullStop } from './alert-wording.ts';
import { endedDrafts } from './ended.ts';
import { firingDrafts } from './firing.ts';
import { pageOf } from './page-of.ts';
import { incidentIdOf } from './state-alerts.ts';
import type { Draft, Facts, Known, Topic } from './topic.ts';

/** What a message tells a person. It is written once, and each type of receiver only lays it out. */
export interface Notice {
  readonly lang: Lang;
  /** The first is its headline. */
  readonly topics: readonly Topic[];
  /** How many topics were left out. */
  readonly more: number;
  /** It is for a receiver of an `alertmanager.yml`, whose filters and pagers expect titles and types like Alertmanager's. */
  readonly isImported?: true;
}

/** Nobody reads more. */
const MAX_TOPICS = 50;

const rankOf = ({ alerts: [first] }: Draft): number => severityRank(first);

const isKnown = ({ alerts }: Draft, { heard }: Facts): boolean => alerts.every(({ id }) => heard.has(id));

/** The worst first, and of that the news. An end leads only if it is the end of the worst, so that a tick never hides an outage. */
const inOrder = (firing: readonly Draft[], ended: readonly Draft[], facts: Facts): Draft[] => {
  const worstFirst = (a: Draft, b: Draft): number =>
    rankOf(b) - rankOf(a) || Number(isKnown(a, facts)) - Number(isKnown(b, facts));
  const lasting = firing.toSorted(worstFirst);
  const [end, ...otherEnds] = ended.toSorted(worstFirst);
  if (end === undefined) return lasting;
  const incidentOf = ({ alerts: [first] }: Draft): string | undefined =>
    incidentIdOf(first, facts.projection);
  const outweighs = (draft: Draft): boolean =>
    rankOf(draft) > rankOf(end) ||
    (rankOf(draft) === rankOf(end) && (!isKnown(draft, facts) || incidentOf(draft) === incidentOf(end)));
  return firing.some(outweighs) ? [...lasting, end, ...otherEnds] : [end, ...lasting, ...otherEnds];
};

const topicOf = (draft: Draft, facts: Facts): Topic => {
  const [first] = draft.alerts;
  const wording = draft.word(first);
  const isOver = first.endsAt !== null;
  return {
    ...wording,
    title: withoutFullStop(wording.title),
    severity: alertSeverity(first),
    isOver,
    ...pageOf(first, facts),
    runbook: (!isOver && oneLine(first.annotations.runbook_url)) || undefined,
  };
};

/** An alert with the annotations that say what people call its subject. */
export const withTitles = (alert: RoutedAlert, { naming, projection: { nodes } }: Known): RoutedAlert => ({
  ...alert,
  annotations: { ...titleAnnotations(alert.labels, { naming, nodes }), ...alert.annotations },
});

export const noticeOf = (given: readonly RoutedAlert[], facts: Facts): Notice => {
  const alerts = given.map((alert) => withTitles(alert, facts));
  const { firing = [], ended = [] } = Object.groupBy(alerts, ({ endsAt }) =>
    endsAt === null ? 'firing' : 'ended',
  );
  const drafts = inOrder(firingDrafts(firing, facts), endedDrafts(ended, firing, facts), facts);
  const topics = drafts.slice(0, MAX_TOPICS).map((draft) => topicOf(draft, facts));
  return { lang: facts.lang, topics, more: drafts.length - topics.length };
};

/** For a message of which only the webhook's fields are known: a test, or one that an earlier version has stored. */
export const noticeIn = (
  { alerts, truncatedAlerts, externalURL }: WebhookPayload,
  lang: Lang = 'en',
): Notice => {
  const routed = alerts.map(
    ({ status, labels, annotations, startsAt, endsAt, generatorURL }, index): RoutedAlert => ({
      id: String(index),
      labels,
      annotations,
      startsAt: Date.parse(startsAt),
      endsAt: status === 'firing' ? null : Date.parse(endsAt),
      changedAt: 0,
      generatorUrl: generatorURL,
    }),
  );
  const facts = {
    lang,
    at: 0,
    externalUrl: externalURL,
    projection: emptyProjection,
    naming: NO_NAMING,
    heard: new Set<string>(),
  };
  const notice = noticeOf(routed, facts);
  return { ...notice, more: notice.more + truncatedAlerts };
};
