import type { Labels } from '#lib/model/series/labels.ts';
import { afterMerges, inMergedIncident } from '#lib/events/merges.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import { alertFilter } from '#lib/model/alerts/alert-filter.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Titles } from '#lib/model/titles.ts';

import { clustersOf, machinesOf, nodeClusters, subjectIn } from './node-clusters.ts';
import type { Topology } from './node-clusters.ts';
import { isCriticalNews } from './told-by-verdict.ts';

/** An alert in a list. */
export interface Listed {
  readonly status: AlertStatus;
  /** Null: it is active. */
  readonly resolvedAt: Ms | null;
  /** In a `Listing`: the clusters of its node, if it names none itself. */
  readonly clusters?: readonly ClusterId[] | undefined;
  /** What it is about, if it is listed. */
  readonly subject?: string | null | undefined;
}

export type ListedState = AlertStatus['state'] | 'resolved';

/** The alerts that a list is about. Null doesn't restrict them. */
export interface Scope {
  readonly ids: readonly string[] | null;
  readonly incident: string | null;
  /** Those that name this cluster or, if they name none, one of its members. */
  readonly cluster: ClusterId | null;
}

export interface ListQuery extends Scope {
  readonly states: readonly ListedState[];
  /** See `alertFilter`. */
  readonly filter: string;
  /** Only those whose label `node`, `instance` or `host` has one of these values. */
  readonly machines?: readonly string[];
  /** Only critical ones that don't repeat a verdict. */
  readonly isForHeadline?: boolean;
  readonly externalLabels?: Labels;
  readonly titles?: Titles;
  /** How many of the most urgent ones are returned. */
  readonly limit: number;
  /** If no more than this many match, all are returned. */
  readonly whole?: number;
}

/** How many alerts have the same name, state and severity. */
export interface NameCount extends Pick<AlertStatus, 'rule' | 'severity'> {
  readonly state: ListedState;
  readonly count: number;
}

export interface Listing<Alert extends Listed = Listed> {
  /** Of all alerts in the scope. Firing ones with the severity `info` count as warnings. */
  readonly counts: Readonly<Record<'critical' | 'warning' | 'pending' | 'suppressed' | 'resolved', number>>;
  /** How many alerts in the scope each silence suppresses. */
  readonly silenced: Readonly<Record<string, number>>;
  /** How many alerts match the query. */
  readonly total: number;
  /** The same by name: the most urgent first, then the most frequent. */
  readonly names: readonly NameCount[];
  readonly alerts: readonly Alert[];
  /** The names of the alerts that inhibit `alerts`, by their ids. */
  readonly inhibitors: ReadonlyMap<string, string>;
}

const MAX_NAMES = 50;
const STATE_RANK = { firing: 0, suppressed: 1, pending: 2, resolved: 3 } as const;
const SEVERITY_RANK = { critical: 0, warning: 1, info: 2 } as const;

export const stateOf = ({ status, resolvedAt }: Listed): ListedState =>
  resolvedAt === null ? status.state : 'resolved';

const rankOf = (state: ListedState, severity: AlertStatus['severity']): number =>
  3 * STATE_RANK[state] + SEVERITY_RANK[severity];

const changedAt = ({ status, resolvedAt }: Listed): Ms => resolvedAt ?? status.firedAt ?? status.since;

const byUrgency = (a: Listed, b: Listed): number =>
  rankOf(stateOf(a), a.status.severity) - rankOf(stateOf(b), b.status.severity) ||
  changedAt(b) - changedAt(a) ||
  (a.status.id < b.status.id ? -1 : Number(a.status.id > b.status.id));

/** The first `limit` alerts by urgency, without sorting all of them. */
const mostUrgent = (alerts: readonly Listed[], limit: number): Listed[] => {
  let best: Listed[] = [];
  let last: Listed | undefined;
  for (const alert of alerts) {
    if (last !== undefined && byUrgency(alert, last) > 0) continue;
    if (best.push(alert) <= 2 * limit) continue;
    best = best.sort(byUrgency).slice(0, limit);
    last = best.at(-1);
  }
  return best.sort(byUrgency).slice(0, limit);
};

const namesOf = (alerts: readonly Listed[]): NameCount[] => {
  const byRule = new Map<string, (Omit<NameCount, 'count'> & { count: number })[]>();
  for (const alert of alerts) {
    const { rule, severity } = alert.status;
    const state = stateOf(alert);
    const counts = byRule.get(rule) ?? [];
    const known = counts.find((each) => each.state === state && each.severity === severity);
    if (known === undefined) byRule.set(rule, [...counts, { rule, severity, state, count: 1 }]);
    else known.count += 1;
  }
  return [...byRule.values()]
    .flat()
    .sort(
      (a, b) =>
        rankOf(a.state, a.severity) - rankOf(b.state, b.severity) ||
        b.count - a.count ||
        (a.rule < b.rule ? -1 : 1),
    )
    .slice(0, MAX_NAMES);
};

const countsOf = (alerts: readonly Listed[]): Pick<Listing, 'counts' | 'silenced'> => {
  const counts = { critical: 0, warning: 0, pending: 0, suppressed: 0, resolved: 0 };
  const silenced = new Map<string, number>();
  for (const alert of alerts) {
    const state = stateOf(alert);
    const { severity, silencedBy = [] } = alert.status;
    counts[state !== 'firing' ? state : severity === 'critical' ? 'critical' : 'warning'] += 1;
    if (state === 'suppressed') for (const id of silencedBy) silenced.set(id, (silenced.get(id) ?? 0) + 1);
  }
  return { counts, silenced: Object.fromEntries(silenced) };
};

const isInScope = (topology: Topology, { ids, incident, cluster }: Scope) => {
  const only = ids === null ? null : new Set(ids);
  return ({ status }: Listed): boolean =>
    (only?.has(status.id) ?? true) &&
    (incident === null || status.incident === incident) &&
    (cluster === null || clustersOf(topology, status.labels).includes(cluster));
};

const isSelected = (topology: Topology, { machines, isForHeadline = false }: ListQuery) => {
  const names = new Set(machines);
  return ({ status }: Listed): boolean =>
    (!isForHeadline || isCriticalNews(topology, status)) &&
    (machines === undefined || machinesOf(status.labels).some((name) => names.has(name)));
};

const matchesFilter = (topology: Topology, { filter, externalLabels, titles }: ListQuery) => {
  if (filter === '') return () => true;
  const matches = alertFilter(filter, externalLabels, titles);
  return (alert: Listed): boolean => {
    const { rule, labels, incident = null } = alert.status;
    const clusters = nodeClusters(topology, labels);
    return matches({ rule, labels, clusters, incident, state: stateOf(alert) });
  };
};

/**
 * Counts alerts and selects the most urgent ones: firing before suppressed, pending and resolved, then by severity, then
 * newest first. It runs where the alerts are, since there may be too many to pass to another thread.
 * @param resolved alerts that are no longer in the projection
 */
export const listAlerts = (
  projection: Pick<Projection, 'alerts' | 'clusters' | 'merges' | 'nodes'>,
  resolved: readonly Listed[],
  query: ListQuery,
): Listing => {
  const active = Array.from(projection.alerts.values(), (status): Listed => ({ status, resolvedAt: null }));
  const ended = resolved.map((alert) => ({ ...alert, status: inMergedIncident(projection, alert.status) }));
  const incident = query.incident === null ? null : afterMerges(projection, query.incident);
  const inScope = active.concat(ended).filter(isInScope(projection, { ...query, incident }));
  const matches = matchesFilter(projection, query);
  const matching = inScope
    .filter(isSelected(projection, query))
    .filter((alert) => query.states.includes(stateOf(alert)) && matches(alert));
  const alerts = mostUrgent(matching, matching.length <= (query.whole ?? 0) ? matching.length : query.limit);
  const inhibitors = alerts.flatMap(({ status }) => projection.alerts.get(status.inhibitedBy ?? '') ?? []);
  return {
    ...countsOf(inScope),
    total: matching.length,
    names: namesOf(matching),
    alerts: alerts.map((alert) => ({
      ...alert,
      clusters: nodeClusters(projection, alert.status.labels),
      subject: subjectIn(projection, alert.status.labels),
    })),
    inhibitors: new Map(inhibitors.map(({ id, rule }) => [id, rule])),
  };
};
