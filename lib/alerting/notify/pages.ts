import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import type { AlertChecks, Group } from './alert-group.ts';
import { latestDelivery } from './notification-log.ts';
import type { Page } from './notification-log.ts';
import { isOutage, isSignOfOutage } from './outages.ts';
import { isStraggler, rankOf } from './reported.ts';
import { clusterIdOf } from './routed-alert.ts';
import type { RoutedAlert } from './routed-alert.ts';

/**
 * An on-call service notifies nobody of a message whose key is open, above all after somebody has acknowledged it. So what
 * is worse than all that a group has reported gets a page with a key of its own, which lasts as long as that trouble. The
 * group's first page lasts until nothing fires.
 */

/** Alerts with the same trouble share a page: all warnings, one critical rule on many nodes, or an outage and its signs. */
const troublesOf = (alert: RoutedAlert): readonly string[] => {
  const { labels, isBuiltin } = alert;
  const { alertname = '', node } = labels;
  const cluster = isBuiltin === true ? clusterIdOf(alert) : labels.cluster;
  const severity = severityOf(labels);
  if (severity !== 'critical') return [severity];
  // A dead check is an outage of its own.
  const own = JSON.stringify(node === undefined || isBuiltin === true ? [alertname, cluster] : [alertname]);
  if (!isOutage(alert)) return [own];
  const outage = JSON.stringify([null, cluster]);
  return isSignOfOutage(alert) ? [outage] : [own, outage];
};

/** Rules that were written for Prometheus keep Alertmanager's one key for each group, unless the route groups by incident. */
const mayOpenPage = ({ route, moved }: Group, alert: RoutedAlert, { isFromBuilder }: AlertChecks): boolean =>
  !moved.has(alert.id) &&
  (route.byIncident === true || alert.isBuiltin === true || isFromBuilder?.(alert) === true);

/** The further pages of a group as of its next message, which has these alerts. */
export const pagesFor = (
  group: Group,
  message: readonly RoutedAlert[],
  checks: AlertChecks,
  at: Ms,
): readonly Page[] => {
  const { id, dedupKey = id, pages: before = [] } = group.memory;
  const { firing: reported = [], omitted = [] } = latestDelivery(group.memory) ?? {};
  const firing = message.filter(({ endsAt }) => endsAt === null);
  if (firing.length === 0 || reported.length === 0) return before.map((page) => ({ ...page, isOver: true }));

  const troubled = [...group.alerts.values()].flatMap((alert) =>
    troublesOf(alert).map((trouble) => ({ alert, trouble })),
  );
  const lasting = new Set(troubled.flatMap(({ alert, trouble }) => (alert.endsAt === null ? trouble : [])));
  const pages = before.map((page) => ({
    ...page,
    isOver: page.isOver || !page.troubles.some((trouble) => lasting.has(trouble)),
  }));
  const troublesOn = (isOver: boolean) =>
    new Set(pages.flatMap((page) => (page.isOver === isOver ? page.troubles : [])));
  const [open, closing, heard] = [troublesOn(false), troublesOn(true), new Set([...reported, ...omitted])];
  // A trouble may be back before the message that closes its page was accepted.
  const known = troubled.filter(
    ({ alert, trouble }) =>
      open.has(trouble) || (heard.has(alert.id) && !(closing.has(trouble) && lasting.has(trouble))),
  );
  const knownTroubles = new Set(known.map(({ trouble }) => trouble));
  const worst = known.reduce((max, { alert }) => Math.max(max, rankOf(alert)), 0);
  const worse = firing.filter(
    (alert) =>
      rankOf(alert) >= worst &&
      troublesOf(alert).some((trouble) => !knownTroubles.has(trouble)) &&
      !(alert.isBuiltin === true && isStraggler(group, alert)) &&
      mayOpenPage(group, alert, checks),
  );
  if (worse.length === 0) return pages;
  const highest = worse.reduce((max, alert) => Math.max(max, rankOf(alert)), 0);
  const troubles = [...new Set(worse.filter((alert) => rankOf(alert) === highest).flatMap(troublesOf))];
  return [...pages, { key: hashParts([dedupKey, String(at), ...troubles]), troubles, isOver: false }];
};

/** Which pages a message is for. */
export interface Paging {
  /** The key of the page that gets it; absent: the group's first. */
  readonly key?: string | undefined;
  /** The keys of the further pages that it closes. */
  readonly closes: readonly string[];
}

export const pagingOf = (pages: readonly Page[]): Paging => ({
  key: pages.findLast(({ isOver }) => !isOver)?.key,
  closes: pages.flatMap(({ key, isOver }) => (isOver ? key : [])),
});
