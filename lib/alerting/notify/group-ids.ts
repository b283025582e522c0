import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { routesOf } from './addressing.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { groupKeyOf, groupLabelsOf } from './route.ts';
import type { Receiver, Route } from './route.ts';

/** A group that an alert belongs to. Each integration of a receiver has its own. */
export interface GroupPlace {
  readonly id: string;
  readonly route: Route;
  readonly webhook: number;
  readonly labels: Labels;
  readonly key: string;
}

/**
 * Finds the groups of alerts.
 * @param routes independent trees; an alert goes through each of them
 */
export const createGroupIds = (routes: readonly Route[], receivers: ReadonlyMap<string, Receiver>) => {
  /** Caches ids until the next flush, so that a thousand alerts of a group take one hash per integration. */
  const ids = new Map<string, string>();
  const idOf = (receiver: string, webhook: number, key: string): string => {
    const parts = [receiver, String(webhook), key];
    const text = parts.join('\u0000');
    const id = ids.get(text) ?? hashParts(parts);
    ids.set(text, id);
    return id;
  };
  return {
    /** Clears the cache, so that it doesn't grow forever. */
    flushed: (): void => ids.clear(),
    of: (alert: RoutedAlert): GroupPlace[] => {
      /** Most routes group an alert the same way, so labels and key are computed once. */
      const known = new Map<string, { readonly labels: Labels; readonly key: string }>();
      const groupOf = (route: Route, routeKey: string) => {
        const how = [routeKey, route.byIncident === true, ...(route.groupBy ?? ['...'])].join('\u0000');
        let found = known.get(how);
        if (found === undefined) {
          const labels = groupLabelsOf(route, alert.labels, alert.incident);
          found = { labels, key: groupKeyOf(routeKey, labels) };
          known.set(how, found);
        }
        return found;
      };
      return routes.flatMap((root) =>
        routesOf(root, alert).flatMap(({ route, key }) =>
          (receivers.get(route.receiver)?.integrations ?? []).map((_integration, webhook) => {
            const group = groupOf(route, key);
            return { id: idOf(route.receiver, webhook, group.key), route, webhook, ...group };
          }),
        ),
      );
    },
  };
};
