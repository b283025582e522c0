import { stringify } from 'yaml';

import type { Labels } from '#lib/model/series/labels.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';
import { formatDuration } from '#lib/model/time.ts';

import { routesOf } from './addressing.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { groupLabelsOf } from './route.ts';
import type { Receiver, Route } from './route.ts';
import type { Routing } from './trees.ts';

/** The receiver of alerts that nobody is notified of. Alertmanager needs one. */
const NOBODY = 'nobody';

/** A group that an alert belongs to, by the name of its receiver. */
export interface Place {
  readonly receiver: string;
  readonly labels: Labels;
}

/** The names of receivers by id. In Alertmanager they are unique, so a name that is taken is followed by the id. */
const namesOf = (receivers: Iterable<Receiver>): ReadonlyMap<string, string> => {
  const taken = new Set([NOBODY]);
  const names = new Map<string, string>();
  for (const { id, name } of receivers) {
    const unique = taken.has(name) ? `${name} (${id})` : name;
    taken.add(unique);
    names.set(id, unique);
  }
  return names;
};

/** @param isTree whether the route is the root of an independent tree, after which others follow */
const routeJson = (route: Route, names: ReadonlyMap<string, string>, isTree: boolean): object => ({
  receiver: names.get(route.receiver) ?? NOBODY,
  ...(route.matchers.length === 0 ? {} : { matchers: route.matchers.map(matcherText) }),
  group_by: route.groupBy ?? ['...'],
  group_wait: formatDuration(route.groupWaitMs),
  group_interval: formatDuration(route.groupIntervalMs),
  repeat_interval: formatDuration(route.repeatIntervalMs),
  ...(isTree || route.continue ? { continue: true } : {}),
  ...(route.routes.length === 0
    ? {}
    : { routes: route.routes.map((child) => routeJson(child, names, false)) }),
});

/** What Alertmanager would show of our routes. */
export interface AlertmanagerView {
  /** Names. */
  readonly receivers: readonly string[];
  /** YAML. It contains no settings of receivers, because there are secrets among them. */
  readonly config: string;
  placesOf(alert: RoutedAlert): Place[];
}

/**
 * Describes independent routing trees as one, as clients of Alertmanager expect, such as Grafana. If there is only the
 * tree of the configuration file, it is shown as it is.
 */
export const alertmanagerView = ({ routes, receivers }: Routing): AlertmanagerView => {
  const names = namesOf(receivers.values());
  // The tree of a receiver from the UI has a root without a receiver, which only holds its route.
  const trees = routes.flatMap((root) => (names.has(root.receiver) ? [root] : root.routes));
  const only = routes.length === 1 ? routes.find((root) => names.has(root.receiver)) : undefined;
  const all = only === undefined ? [NOBODY, ...names.values()] : [...names.values()];
  const content = {
    route:
      only === undefined
        ? { receiver: NOBODY, routes: trees.map((tree) => routeJson(tree, names, true)) }
        : routeJson(only, names, false),
    receivers: all.map((name) => ({ name })),
  };
  return {
    receivers: all,
    config: stringify(content, { compat: 'yaml-1.1', aliasDuplicateObjects: false, lineWidth: 0 }),
    placesOf: (alert) => {
      const { labels, incident } = alert;
      const places = routes
        .flatMap((root) => routesOf(root, alert))
        .flatMap(({ route }) => {
          const receiver = names.get(route.receiver);
          return receiver === undefined ? [] : [{ receiver, labels: groupLabelsOf(route, labels, incident) }];
        });
      return places.length > 0 ? places : [{ receiver: NOBODY, labels: {} }];
    },
  };
};
