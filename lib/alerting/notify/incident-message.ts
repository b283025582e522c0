import type { ResponseChecks } from './escalation.ts';
import { rangAt } from './notification-log.ts';
import type { Delivery } from './notification-log.ts';
import { rankOf } from './reported.ts';
import type { Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';

/** A message about an incident that still fires. Later ones may update it, if its service can do that. */
export interface IncidentMessage {
  /** The id of the post that it updates; null: it has to ring, so it is a new one. */
  readonly postId: string | null;
}

interface Group {
  readonly route: Route;
  readonly alerts: ReadonlyMap<string, RoutedAlert>;
  readonly memory: { readonly lastDelivery: Delivery | null };
}

const worstOf = (alerts: readonly RoutedAlert[]): number =>
  alerts.reduce((max, alert) => Math.max(max, rankOf(alert)), -1);

/** Whether an alert joins that is more severe than all known ones, or as severe as the worst but has another name. */
const isWorse = (joined: readonly RoutedAlert[], known: readonly RoutedAlert[]): boolean => {
  const worst = worstOf(known);
  const names = new Set(
    known.filter((alert) => rankOf(alert) === worst).map(({ labels }) => labels.alertname),
  );
  return joined.some(
    (alert) => rankOf(alert) > worst || (rankOf(alert) === worst && !names.has(alert.labels.alertname)),
  );
};

/** Whether an alert was kept from the receiver until it escalated, or until the receiver's shift. */
const isHandedOver = ({ receiver, escalateAfterMs = 0 }: Route, alert: RoutedAlert, checks: ResponseChecks) =>
  escalateAfterMs > 0 || checks.isOnCall(receiver, alert.startsAt) === false;

/**
 * Decides whether a message in flight may be an update, which rings no phone. It is compared with the last one that
 * was accepted, because those in between may have been given up.
 * @returns null if its group isn't an incident's, or nothing fires anymore
 */
export const incidentMessageOf = (
  { route, alerts, memory: { lastDelivery: last } }: Group,
  next: Delivery,
  checks: ResponseChecks,
): IncidentMessage | null => {
  if (route.byIncident !== true) return null;
  const firing = next.firing.flatMap((id) => alerts.get(id) ?? []);
  if (firing.every(({ incident }) => incident === undefined)) return null;
  if (last?.post === undefined || next.at - rangAt(last) >= route.repeatIntervalMs) return { postId: null };
  const reported = new Set(last.firing).difference(new Set(last.resolved));
  const known = firing.filter(({ id }) => reported.has(id));
  const joined = firing.filter(({ id }) => !reported.has(id));
  const ended = next.resolved.flatMap((id) => (reported.has(id) ? (alerts.get(id) ?? []) : []));
  const mustRing =
    isWorse(joined, known) ||
    worstOf(ended) > worstOf(firing) ||
    joined.some((alert) => isHandedOver(route, alert, checks));
  return { postId: mustRing ? null : last.post.id };
};
