import type { Ms } from '#lib/model/time.ts';

import { receiverTypeOf } from '../receivers/registry.ts';
import type { InhibitRule } from '../notify/inhibit.ts';
import { MatcherError, parseMatchers } from '../notify/matcher.ts';
import type { LabelMatcher } from '../notify/matcher.ts';
import type { Rotation } from '../notify/rotation.ts';
import type { Receiver, Route } from '../notify/route.ts';
import type { TimeInterval } from '../notify/time-interval.ts';
import { integrationsOf, notifyDefaults } from './integrations.ts';
import { RESOLVE_TIMEOUT_MS } from './notify-keys.ts';
import type { InhibitRuleKeys, NotifyKeys, RotationKeys, RouteKeys } from './notify-keys.ts';
import { warnOfUnused } from './notify-reading.ts';
import type { NotifyReading, Report } from './notify-reading.ts';
import { checkTimeInterval } from './time-interval-checks.ts';

type Path = readonly PropertyKey[];

const GROUP_WAIT_MS = 30_000;
const GROUP_INTERVAL_MS = 300_000;
const REPEAT_INTERVAL_MS = 14_400_000;
const ALL_LABELS = '...';
/** For alerts without an incident. */
const PAGER_GROUP_BY = ['alertname', 'cluster'];

const fileReceiverId = (name: string): string => `file:${name}`;

const OPERATORS = ['=', '!=', '=~', '!~'];
const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** Alertmanager's order, which is visible in group keys. */
const compareMatchers = (a: LabelMatcher, b: LabelMatcher): number =>
  compareText(a.name, b.name) ||
  compareText(a.value, b.value) ||
  OPERATORS.indexOf(a.op) - OPERATORS.indexOf(b.op);

/**
 * @param prefix begins the names of the three keys that hold matchers: empty, `source_` or `target_`
 */
const matchersOf = (
  keys: Pick<RouteKeys, 'matchers' | 'match' | 'match_re'>,
  path: Path,
  report: Report,
  prefix = '',
): LabelMatcher[] => {
  const read = (at: Path, text: string): LabelMatcher[] => {
    try {
      return parseMatchers(text);
    } catch (cause) {
      if (!(cause instanceof MatcherError)) throw cause;
      report(at, `${cause.message}; write for example severity="critical"`);
      return [];
    }
  };
  const quoted = (op: '=' | '=~', name: string, value: string): string =>
    `"${name}"${op}"${value.replace(/[\\"]/g, '\\$&').replace(/\n/g, '\\n')}"`;
  const matchers = [
    ...Object.entries(keys.match).flatMap(([name, value]) =>
      read([...path, `${prefix}match`, name], quoted('=', name, value)),
    ),
    ...Object.entries(keys.match_re).flatMap(([name, value]) =>
      // Alertmanager keeps the anchors of these, which is visible in group keys.
      read([...path, `${prefix}match_re`, name], quoted('=~', name, value)).map((matcher) => ({
        ...matcher,
        value: `^(?:${value})$`,
      })),
    ),
    ...keys.matchers.flatMap((text, index) => read([...path, `${prefix}matchers`, index], text)),
  ];
  return matchers.sort(compareMatchers);
};

const groupByOf = (names: readonly string[], path: Path, report: Report): readonly string[] | null => {
  if (new Set(names).size < names.length)
    report([...path, 'group_by'], 'group_by names a label twice; remove one');
  if (!names.includes(ALL_LABELS)) return names;
  if (names.length > 1)
    report([...path, 'group_by'], "group_by: '...' stands for every label; remove the others");
  return null;
};

type Inherited = Omit<Route, 'matchers' | 'continue' | 'routes' | 'muted' | 'active'>;

/** What routes refer to by name. */
interface Known {
  readonly receivers: ReadonlySet<string>;
  readonly intervals: ReadonlyMap<string, readonly TimeInterval[]>;
}

/** The time intervals of a route. Its child routes don't inherit them. */
const intervalsOf = (
  keys: RouteKeys,
  { intervals }: Known,
  path: Path,
  report: Report,
): Pick<Route, 'muted' | 'active'> => {
  const read = (key: 'mute_time_intervals' | 'active_time_intervals'): readonly TimeInterval[] =>
    keys[key].flatMap((name, i) => {
      const found = intervals.get(name);
      if (found === undefined)
        report([...path, key, i], `no time interval is called ${name}; name one of time_intervals`);
      return found ?? [];
    });
  const muted = read('mute_time_intervals');
  return {
    ...(muted.length === 0 ? {} : { muted }),
    ...(keys.active_time_intervals.length === 0 ? {} : { active: read('active_time_intervals') }),
  };
};

const routeOf = (keys: RouteKeys, inherited: Inherited, known: Known, path: Path, report: Report): Route => {
  if (keys.receiver !== undefined && !known.receivers.has(keys.receiver))
    report([...path, 'receiver'], `no receiver is called ${keys.receiver}; name one of receivers`);
  const escalateAfterMs = keys.escalate_after ?? inherited.escalateAfterMs;
  const byIncident = keys.group_by_incident ?? inherited.byIncident;
  const own: Inherited = {
    receiver: keys.receiver === undefined ? inherited.receiver : fileReceiverId(keys.receiver),
    // An empty list counts as not set, as in Alertmanager.
    groupBy:
      (keys.group_by ?? []).length === 0 ? inherited.groupBy : groupByOf(keys.group_by ?? [], path, report),
    ...(byIncident === undefined ? {} : { byIncident }),
    groupWaitMs: keys.group_wait ?? inherited.groupWaitMs,
    groupIntervalMs: keys.group_interval ?? inherited.groupIntervalMs,
    repeatIntervalMs: keys.repeat_interval ?? inherited.repeatIntervalMs,
    ...(escalateAfterMs === undefined ? {} : { escalateAfterMs }),
    ...(inherited.source && { source: inherited.source }),
  };
  return {
    ...own,
    ...intervalsOf(keys, known, path, report),
    matchers: matchersOf(keys, path, report),
    continue: keys.continue,
    routes: (keys.routes ?? []).map((child, index) =>
      routeOf(child, own, known, [...path, 'routes', index], report),
    ),
  };
};

/**
 * Without `group_by`, all alerts of a route are one group. At an on-call service that is one page, and whoever has
 * acknowledged it hears of no other outage. So the routes to those group by incident, unless they say otherwise.
 */
const withPagerGroups = (route: Route, keys: RouteKeys, receivers: readonly Receiver[]): Route => {
  if (keys.group_by !== undefined) return route;
  const isPaging = receivers.some(
    ({ id, integrations }) =>
      id === route.receiver && integrations.some(({ kind }) => receiverTypeOf(kind).isPager),
  );
  return {
    ...route,
    ...(isPaging && route.byIncident !== false && { byIncident: true, groupBy: PAGER_GROUP_BY }),
    routes: route.routes.map((child, index) => {
      const own = keys.routes?.[index];
      return own === undefined ? child : withPagerGroups(child, own, receivers);
    }),
  };
};

const rotationOf = (keys: RotationKeys, { receivers }: Known, path: Path, report: Report): Rotation => {
  const { location, overrides, ...others } = keys;
  keys.receivers.forEach((name, i) => {
    if (!receivers.has(name))
      report([...path, 'receivers', i], `no receiver is called ${name}; name one of receivers`);
  });
  overrides.forEach(({ receiver, from, to }, i) => {
    const at = [...path, 'overrides', i];
    if (!keys.receivers.includes(receiver))
      report(at, `${receiver} isn’t in this rotation; name one of its receivers`);
    if (from >= to) report(at, 'from must be before to');
  });
  return {
    ...others,
    receivers: keys.receivers.map(fileReceiverId),
    timeZone: location,
    overrides: overrides.map((each) => ({ ...each, receiver: fileReceiverId(each.receiver) })),
  };
};

const inhibitRuleOf = (keys: InhibitRuleKeys, path: Path, report: Report): InhibitRule => ({
  sourceMatchers: matchersOf(
    { matchers: keys.source_matchers, match: keys.source_match, match_re: keys.source_match_re },
    path,
    report,
    'source_',
  ),
  targetMatchers: matchersOf(
    { matchers: keys.target_matchers, match: keys.target_match, match_re: keys.target_match_re },
    path,
    report,
    'target_',
  ),
  equal: keys.equal,
});

/** Reports what routes can't do as written. A receiver without any entry is the usual way to discard alerts. */
const checkRoutes = (
  keys: RouteKeys,
  receivers: readonly Receiver[],
  path: Path,
  reading: NotifyReading,
): void => {
  warnOfUnused(keys, ['labels'], path, reading.warn);
  const receiver = receivers.find(({ name }) => name === keys.receiver);
  if (receiver?.leftOut !== undefined && receiver.integrations.length === 0)
    reading.fault(
      [...path, 'receiver'],
      `this route notifies nobody: receiver ${receiver.name} has only ${receiver.leftOut.join(' and ')}, which can’t be used; give it an entry that works, or name another receiver`,
    );
  const { active_time_intervals: active, mute_time_intervals: muted } = keys;
  if (active.length > 0 && active.every((name) => muted.includes(name)))
    reading.fault(
      [...path, 'mute_time_intervals'],
      'this route never notifies: it is muted whenever it is active',
    );
  keys.routes?.forEach((child, index) => checkRoutes(child, receivers, [...path, 'routes', index], reading));
};

/**
 * Converts the `notify` block to a routing tree and receivers (Alertmanager documentation, "Configuration").
 * @param isImported it is an `alertmanager.yml`, which keeps Alertmanager's defaults
 */
export const notifyConfig = (keys: NotifyKeys, reading: NotifyReading, isImported = false): NotifyConfig => {
  const { route } = keys;
  const { problem, warn } = reading;
  const names = new Set<string>();
  keys.receivers.forEach(({ name }, index) => {
    if (names.has(name))
      problem(['notify', 'receivers', index], `receiver ${name} is defined twice; give each its own name`);
    names.add(name);
  });
  const root = ['notify', 'route'];
  if (route.receiver === undefined) problem(root, 'the root route needs a receiver');
  if (route.matchers.length + Object.keys(route.match).length + Object.keys(route.match_re).length > 0)
    problem(root, 'the root route takes every alert; move its matchers to a route of its routes');
  if (route.continue) problem([...root, 'continue'], 'the root route has no next one; remove continue');
  if (route.mute_time_intervals.length + route.active_time_intervals.length > 0)
    problem(root, 'the root route can’t have time intervals; move them to a route of its routes');
  const intervals = new Map<string, readonly TimeInterval[]>();
  for (const key of ['time_intervals', 'mute_time_intervals'] as const)
    keys[key].forEach(({ name, time_intervals: each }, index) => {
      if (intervals.has(name))
        problem(['notify', key, index], `time interval ${name} is defined twice; give each its own name`);
      checkTimeInterval(name, each, ['notify', key, index], reading);
      intervals.set(
        name,
        each.map((interval) => ({ ...interval, name })),
      );
    });
  const known = { receivers: names, intervals };
  warnOfUnused(keys, ['tracing', 'event_recorder'], ['notify'], warn);
  keys.inhibit_rules.forEach((rule, index) =>
    warnOfUnused(rule, ['name'], ['notify', 'inhibit_rules', index], warn),
  );
  const defaults = notifyDefaults(keys, reading, isImported);
  const receivers = keys.receivers.map((receiver, index): Receiver => ({
    id: fileReceiverId(receiver.name),
    name: receiver.name,
    ...(receiver.language && { lang: receiver.language }),
    ...(isImported && { isImported }),
    ...integrationsOf(receiver, ['notify', 'receivers', index], defaults, reading),
  }));
  checkRoutes(route, receivers, root, reading);
  const tree = routeOf(
    route,
    {
      receiver: '',
      groupBy: [],
      groupWaitMs: GROUP_WAIT_MS,
      groupIntervalMs: GROUP_INTERVAL_MS,
      repeatIntervalMs: REPEAT_INTERVAL_MS,
      ...(!isImported && { source: 'file' }),
    },
    known,
    root,
    problem,
  );
  return {
    resolveTimeoutMs: keys.global.resolve_timeout ?? RESOLVE_TIMEOUT_MS,
    route: isImported ? tree : withPagerGroups(tree, route, receivers),
    rotations: keys.rotations.map((rotation, index) =>
      rotationOf(rotation, known, ['notify', 'rotations', index], problem),
    ),
    inhibitRules: keys.inhibit_rules.map((rule, index) =>
      inhibitRuleOf(rule, ['notify', 'inhibit_rules', index], problem),
    ),
    receivers,
  };
};

export interface NotifyConfig {
  /** How long an alert of another program lasts if it names no end. */
  readonly resolveTimeoutMs: Ms;
  readonly inhibitRules: readonly InhibitRule[];
  readonly rotations: readonly Rotation[];
  readonly route: Route;
  readonly receivers: readonly Receiver[];
}
