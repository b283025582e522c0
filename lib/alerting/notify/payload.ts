import { linkTo } from '#lib/alerting/link.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { Notification } from './alert-group.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { alertmanagerFingerprint, sortedNames } from './fingerprint.ts';
import { severityRank } from './message-severity.ts';

/**
 * The payload of Alertmanager's webhook, version 4 (Alertmanager documentation, "Configuration",
 * `<webhook_config>`).
 */
export interface WebhookPayload {
  readonly receiver: string;
  readonly status: 'firing' | 'resolved';
  readonly alerts: readonly {
    readonly status: 'firing' | 'resolved';
    readonly labels: Labels;
    readonly annotations: Labels;
    readonly startsAt: string;
    readonly endsAt: string;
    readonly generatorURL: string;
    readonly fingerprint: string;
  }[];
  readonly groupLabels: Labels;
  readonly commonLabels: Labels;
  readonly commonAnnotations: Labels;
  /** Empty, like each `generatorURL` of our own, if Quorate doesn't know the address that people open. */
  readonly externalURL: string;
  readonly version: '4';
  readonly groupKey: string;
  readonly truncatedAlerts: number;
  /** Not in Alertmanager's payload: a page where its reader can acknowledge or silence the firing alerts. */
  readonly acknowledgeURL?: string;
  /** The last part of that link. It takes its place if there is no `externalURL`. */
  readonly acknowledgeToken?: string;
}

const NEVER = '0001-01-01T00:00:00Z';

const common = (sets: readonly Labels[]): Labels => {
  const [first = {}, ...rest] = sets;
  return Object.fromEntries(
    Object.entries(first)
      .filter(([name, value]) => rest.every((set) => Object.hasOwn(set, name) && set[name] === value))
      .sort(([a], [b]) => (a < b ? -1 : 1)),
  );
};

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Alertmanager's order of label sets: by their number of labels, then by names and values. */
export const compareLabels = (a: Labels, b: Labels): number => {
  const [namesA, namesB] = [sortedNames(a), sortedNames(b)];
  if (namesA.length !== namesB.length) return namesA.length - namesB.length;
  for (const [i, name] of namesA.entries()) {
    // Of two sets with the same number of labels, the one without the smaller name sorts first.
    const order = compareText(namesB[i] ?? '', name) || compareText(labelOf(a, name), labelOf(b, name));
    if (order !== 0) return order;
  }
  return 0;
};

/** Alertmanager's order of alerts: by job, by instance, then by all labels. */
export const compareAlerts = (
  { labels: a }: { labels: Labels },
  { labels: b }: { labels: Labels },
): number => {
  for (const name of ['job', 'instance']) {
    const [x, y] = [a[name], b[name]];
    if (x === y) continue;
    if (x === undefined) return 1;
    if (y === undefined) return -1;
    return compareText(x, y);
  }
  return compareLabels(a, b);
};

const statusOf = (alert: RoutedAlert): 'firing' | 'resolved' =>
  alert.endsAt === null ? 'firing' : 'resolved';

/**
 * The alerts that a message has room for: the first ones, as in Alertmanager. If these have all resolved although others
 * fire, it contains those that fire instead, because receivers would take the message as the end of the problem.
 */
const fitting = (alerts: readonly RoutedAlert[], maxAlerts: number): readonly RoutedAlert[] => {
  if (maxAlerts === 0) return alerts;
  const first = alerts.slice(0, maxAlerts);
  const firing = alerts.filter((alert) => alert.endsAt === null);
  return firing.length === 0 || first.some((alert) => alert.endsAt === null)
    ? first
    : firing.slice(0, maxAlerts);
};

const worstFirst = (a: RoutedAlert, b: RoutedAlert): number =>
  Number(b.endsAt === null) - Number(a.endsAt === null) || severityRank(b) - severityRank(a);

/**
 * Builds the payload that Alertmanager would send: alerts sorted by job, instance and labels, the labels and
 * annotations that all of them share, and the number of alerts that were left out.
 * @param isWorstKept whether the least severe alerts are left out, so that the message keeps the severity of its group
 */
export const webhookPayload = (
  notification: Notification,
  receiver: string,
  externalUrl: string,
  maxAlerts: number,
  isWorstKept = false,
): WebhookPayload => {
  const sorted = notification.alerts.toSorted(compareAlerts);
  const isCut = isWorstKept && maxAlerts > 0 && sorted.length > maxAlerts;
  const alerts = fitting(isCut ? sorted.toSorted(worstFirst) : sorted, maxAlerts);
  return {
    receiver,
    status: alerts.some((alert) => alert.endsAt === null) ? 'firing' : 'resolved',
    alerts: alerts.map((alert) => ({
      status: statusOf(alert),
      labels: alert.labels,
      annotations: alert.annotations,
      startsAt: new Date(alert.startsAt).toISOString(),
      endsAt: alert.endsAt === null ? NEVER : new Date(alert.endsAt).toISOString(),
      generatorURL: alert.generatorUrl,
      fingerprint: alertmanagerFingerprint(alert.labels),
    })),
    groupLabels: notification.group.labels,
    commonLabels: common(alerts.map((alert) => alert.labels)),
    commonAnnotations: common(alerts.map((alert) => alert.annotations)),
    externalURL: linkTo(externalUrl),
    version: '4',
    groupKey: notification.group.key,
    truncatedAlerts: sorted.length - alerts.length,
  };
};

/** The message of a replica that can't rule out that it is sent twice. */
export const mayRepeat = (message: WebhookPayload): WebhookPayload => {
  const note = {
    may_repeat: 'This message may repeat: Quorate can’t reach its database, or has changed its leader.',
  };
  return {
    ...message,
    alerts: message.alerts.map((alert) => ({ ...alert, annotations: { ...alert.annotations, ...note } })),
    commonAnnotations: { ...message.commonAnnotations, ...note },
  };
};
