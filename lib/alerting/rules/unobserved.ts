import type { Labels } from '#lib/model/series/labels.ts';
import { CERTIFICATE_METRIC } from '#lib/model/targets/certificate.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { allNeedsOf, seriesLabelsOf } from './missing-samples.ts';
import type { Inheritance, Need } from './missing-samples.ts';
import type { Alert, Rule } from './rule.ts';

/** A series that is 1 while an observer leaves the state of a target open, and the labels that tell which. */
interface Marker {
  readonly metric: string;
  /** The first one identifies the target. */
  readonly names: readonly [string, ...string[]];
}

const OF_NODE: Marker = { metric: 'quorate_node_unobserved', names: ['node', 'cluster', 'zone', 'host'] };
const OF_CLUSTER: Marker = { metric: 'quorate_cluster_unobserved', names: ['cluster'] };
/** These say that something isn't known, which is true without an observer, too. */
const OF_IGNORANCE = new Set([OF_NODE.metric, OF_CLUSTER.metric, 'quorate_cluster_unknown']);
/** The word after `quorate_` in the series of clusters. */
const CLUSTER_WORDS = new Set([
  'cluster',
  'member',
  'consumer',
  ...SYSTEMS.map(({ id }) => id.split('-')[0]),
]);
/** A gap hardly changes a longer range, and must not keep its alert for days. */
const MAX_RANGE_MS: Ms = 3_600_000;
/** A recorded series may be this much older than those that it was computed from. */
const RECORDED_MS: Ms = 300_000;
/** Samples may arrive between a rule's query and ours, so that only ours sees the observer's return. */
const IN_TRANSIT_MS: Ms = 15_000;
const MINUTE_MS: Ms = 60_000;

/** After a start or a takeover, it may take this long until an observer's silence shows in a series. */
const AWAITED_MS: Ms = 30_000;

/** Whether an alert says that an observer is silent, and it is too early to tell if it still is. */
export const isObserverAwaited = ({ labels }: Alert, runningMs: Ms): boolean =>
  labels.alertname === 'ObserverSilent' && runningMs < AWAITED_MS;

const markerOf = (metric: string, labels: Labels): Marker | null => {
  const [prefix, word] = metric.split('_');
  if (prefix !== 'quorate' || OF_IGNORANCE.has(metric)) return null;
  // Scrape targets have certificates, too.
  if (word === 'node' || word === 'probe' || (metric === CERTIFICATE_METRIC && 'node' in labels))
    return OF_NODE;
  return CLUSTER_WORDS.has(word) ? OF_CLUSTER : null;
};

/** The query for the targets of a selector that are unobserved, or were so within its range. */
const queryOf = (
  { metric, names }: Marker,
  { selector, backMs, isSource }: Need,
  { held }: Alert,
): string => {
  const matchers = selector.matchers.flatMap(({ name, op, value }) =>
    names.includes(name) ? `${name}${op}${JSON.stringify(value)}` : [],
  );
  const series = `${metric}{${matchers.join()}}`;
  const rangeMs =
    (held?.by === 'no-data' ? Math.min(backMs, MAX_RANGE_MS) : 0) +
    (isSource === true ? RECORDED_MS : IN_TRANSIT_MS);
  const range = `${Math.ceil(rangeMs)}ms`;
  return `(${series} offset ${range} == 1 or max_over_time(${series}[${range}]) == 1)`;
};

/**
 * Tells whether a rule may only have stopped returning an alert because the observer of its target is silent or has just
 * returned. It serves one evaluation, whose alerts share their queries.
 */
export const createUnobservedCheck = (
  rule: Rule,
  at: Ms,
  query: (expr: string, at: Ms) => Task<readonly VectorSample[]>,
  sourcesOf: Inheritance['sourcesOf'],
  inheritance?: Inheritance,
): ((alert: Alert) => Task<boolean>) => {
  const results = new Map<string, ReadonlySet<string>>();
  let needs: readonly Need[] | null = null;

  function* returns(expr: string, names: readonly string[], wanted: Labels): Task<boolean> {
    const keyOf = (labels: Labels): string => JSON.stringify(names.map((name) => labels[name]));
    const key = `${names.join()} ${expr}`;
    const found = results.get(key) ?? new Set((yield* query(expr, at)).map(({ labels }) => keyOf(labels)));
    results.set(key, found);
    return found.has(keyOf(wanted));
  }

  return function* isUnobserved(alert) {
    const labels = seriesLabelsOf(alert, rule);
    for (const need of (needs ??= allNeedsOf(rule.expr, sourcesOf))) {
      const marker = markerOf(need.selector.name, labels);
      if (marker === null) continue;
      const [id] = marker.names;
      const names = id in labels ? [id] : marker.names.filter((name) => name in labels);
      const expr = queryOf(marker, need, alert);
      if (!(yield* returns(expr, names, labels))) continue;
      // A former standby has never observed any.
      if (id in labels || inheritance?.isUnconfirmed(alert) === true) return true;
      // An alert about many targets doesn't wait for those that were unobserved before it began.
      const minutes = Math.ceil(Math.max(0, at - alert.activeAt) / MINUTE_MS) + 1;
      if (yield* returns(`${expr} and min_over_time(${marker.metric}[${minutes}m]) == 0`, names, labels))
        return true;
    }
    return false;
  };
};
