import { possibleRoutes } from './addressing.ts';
import type { Group } from './alert-group.ts';
import { reportedIn } from './notification-log.ts';
import type { NotificationLogEntry } from './notification-log.ts';
import { groupKeyOf } from './route.ts';
import type { Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';

interface FormerGroup {
  readonly entry: NotificationLogEntry;
  readonly route: Route;
}

const mentionedIn = (entry: NotificationLogEntry): ReadonlySet<string> =>
  reportedIn([entry]).union(new Set(entry.inFlight.flatMap(({ lastDelivery }) => lastDelivery.resolved)));

/**
 * Returns a function that finds the stored groups that reported an alert as firing or are reporting its end, besides
 * those that it is in now. It leaves out those whose route or integration is gone.
 */
export const createFormerGroups = (
  routes: readonly Route[],
  entries: readonly NotificationLogEntry[],
): ((alert: RoutedAlert, current: readonly Group[]) => FormerGroup[]) => {
  const byReceiver = Map.groupBy(routes.flatMap(possibleRoutes), ({ route }) => route.receiver);
  const reports = entries
    .filter(({ webhook, keptUntil }) => webhook >= 0 && keptUntil === undefined)
    .flatMap((entry) => Array.from(mentionedIn(entry), (alertId) => ({ alertId, entry })));
  const byAlert = Map.groupBy(reports, ({ alertId }) => alertId);
  return ({ id }, current) =>
    (byAlert.get(id) ?? []).flatMap(({ entry }) => {
      if (current.some(({ memory }) => memory.id === entry.id)) return [];
      const found = byReceiver
        .get(entry.receiver)
        ?.find(({ key }) => groupKeyOf(key, entry.labels) === entry.key);
      return found === undefined ? [] : [{ entry, route: found.route }];
    });
};
