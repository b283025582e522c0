import type { Ms } from '#lib/model/time.ts';

import { ALERTS_PER_FLUSH, createDispatcher } from './dispatch.ts';
import type { AlertChecks } from './alert-group.ts';
import type { Dispatcher, Flush } from './dispatch.ts';
import type { NotificationLogEntry } from './notification-log.ts';
import type { RoutedAlert } from './routed-alert.ts';
import type { Receiver, Route } from './route.ts';

export interface Routing {
  /** Independent routing trees with their own receivers; an alert goes through each of them. */
  readonly routes: readonly Route[];
  readonly receivers: ReadonlyMap<string, Receiver>;
  readonly externalUrl?: string;
}

/** A dispatcher for each routing tree, which together behave like one. */
export interface TreeDispatchers extends Dispatcher {
  /** By the content of the tree and its receivers. */
  readonly trees: ReadonlyMap<string, Dispatcher>;
}

const receiversOf = ({ receiver, routes }: Route): string[] => [receiver, ...routes.flatMap(receiversOf)];

const merged = (parts: readonly Flush[]): Flush => ({
  notifications: parts.flatMap((part) => part.notifications),
  remembered: parts.flatMap((part) => part.remembered),
  forgotten: parts.flatMap((part) => part.forgotten),
});

/**
 * Creates a dispatcher for each routing tree. Unchanged trees keep theirs, so that editing one receiver doesn't route
 * every alert through all the others again.
 * @param remembered groups from before a restart or reload, of all trees
 * @param alerts all firing alerts, and resolved ones that a group may still have to report
 * @param before the dispatchers until now, if they were created for the same alerts; otherwise null
 */
export const createTreeDispatchers = (
  { routes, receivers, externalUrl }: Routing,
  remembered: Iterable<NotificationLogEntry>,
  alerts: () => readonly RoutedAlert[],
  at: Ms,
  before: TreeDispatchers | null,
  checks?: AlertChecks,
): TreeDispatchers => {
  const groups = Map.groupBy(remembered, ({ receiver }) => receiver);
  let routed: readonly RoutedAlert[] | null = null;
  const trees = new Map<string, Dispatcher>();
  for (const route of routes) {
    const ids = [...new Set(receiversOf(route))];
    const own = ids.flatMap((id) => receivers.get(id) ?? []);
    const key = JSON.stringify([route, own]);
    const known = before?.trees.get(key);
    const restored = ids.flatMap((id) => groups.get(id) ?? []);
    for (const id of ids) groups.delete(id);
    if (known === undefined) routed ??= alerts();
    trees.set(
      key,
      known ?? createDispatcher([route], receivers, restored, routed ?? [], at, checks, externalUrl),
    );
  }
  // The first flush deletes the groups of receivers that are gone.
  const orphans = [...groups.values()].flat();
  const all = [...trees.values(), createDispatcher([], receivers, orphans, [], at)];
  return {
    trees,
    update: (alert, now) => {
      for (const tree of all) tree.update(alert, now);
    },
    unsilenced: (alertId, now) => {
      for (const tree of all) tree.unsilenced(alertId, now);
    },
    entriesByIncident: () => all.flatMap((tree) => tree.entriesByIncident()),
    flush: (now, isHeld) => {
      const parts: Flush[] = [];
      let inMessages = 0;
      for (const tree of all) {
        if (!tree.isDue(now, isHeld)) continue;
        const part = tree.flush(now, isHeld);
        parts.push(part);
        inMessages += part.notifications.reduce((sum, each) => sum + each.alerts.length, 0);
        if (inMessages >= ALERTS_PER_FLUSH) break;
      }
      return merged(parts);
    },
    settled: (...outcome) => merged(all.map((tree) => tree.settled(...outcome))),
    withdraw: (...message) => merged(all.map((tree) => tree.withdraw(...message))),
    isOutdated: (...message) => all.some((tree) => tree.isOutdated(...message)),
    current: (...message) => all.flatMap((tree) => tree.current(...message) ?? [])[0] ?? null,
    incidentMessage: (groupId, key) =>
      all.flatMap((tree) => tree.incidentMessage(groupId, key) ?? [])[0] ?? null,
    isDue: (now, isHeld) => all.some((tree) => tree.isDue(now, isHeld)),
    firingIn: (groupId) => all.flatMap((tree) => tree.firingIn(groupId)),
    holds: (alertId) => all.some((tree) => tree.holds(alertId)),
    decisions: (alertId, now) => all.flatMap((tree) => tree.decisions(alertId, now)),
    owedTo: (alertId, now) => {
      for (const tree of all) {
        const receiver = tree.owedTo(alertId, now);
        if (receiver !== null) return receiver;
      }
      return null;
    },
  };
};
