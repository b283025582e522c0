import { numberAt } from '#lib/consensus/readings/json.ts';
import type { Body, Rules } from '#lib/consensus/readings/rules.ts';
import type { SeriesName } from '#lib/model/clusters/fields.ts';

import { gauge, perSecond } from './key-charts.ts';
import type { ChartScope, KeyChart } from './key-charts.ts';

/** The series about what the clients of a database do. Each has a name of its own, so no text of a client can become a label. */
const SERIES = {
  active: 'quorate_database_sessions_active',
  inTransaction: 'quorate_database_sessions_idle_in_transaction',
  idle: 'quorate_database_sessions_idle',
  lock: 'quorate_database_sessions_waiting_for_lock',
  disk: 'quorate_database_sessions_waiting_for_disk',
  replicas: 'quorate_database_sessions_waiting_for_replicas',
  commit: 'quorate_database_sessions_waiting_for_commit',
  transaction: 'quorate_database_oldest_transaction_seconds',
  statement: 'quorate_database_oldest_statement_seconds',
  commits: 'quorate_database_commits_total',
  rollbacks: 'quorate_database_rollbacks_total',
  reads: 'quorate_database_reads_total',
  writes: 'quorate_database_writes_total',
} as const;

/** Also a case of the message `profile.state`. */
type Measure = keyof typeof SERIES;
const MEASURES = Object.keys(SERIES).filter((name): name is Measure => name in SERIES);

/** The values of those series. What a server doesn't tell is absent. */
export type Activity = { readonly [Name in Measure]?: number | undefined };

export const seriesOf = (activity: Activity): Record<SeriesName, number> =>
  Object.fromEntries(
    MEASURES.flatMap((name) => (activity[name] === undefined ? [] : [[SERIES[name], activity[name]]])),
  );

/** The rules for those series. @param read finds a value in a response */
export const activityRulesOf = (read: (body: Body, measure: Measure) => number | null | undefined): Rules =>
  Object.fromEntries(
    MEASURES.map((name) => [
      SERIES[name],
      { derive: (_fields: unknown, _before: unknown, body: Body) => read(body, name) ?? null },
    ]),
  );

/** For a response in which the system's own reader has put an `Activity` under `activity`. */
export const activityRules: Rules = activityRulesOf((body, name) => numberAt(body, `activity.${name}`));

/** One line for each measure, over all members that the page shows. */
const lines = (
  title: KeyChart['title'],
  measures: readonly Measure[],
  over: (metric: string, scope: ChartScope) => string,
): KeyChart => ({
  title,
  by: 'state',
  query: (scope) =>
    measures
      .map((name) => `label_replace(${over(SERIES[name], scope)}, "state", "${name}", "", "")`)
      .join(' or '),
});

export const sums = (title: KeyChart['title'], measures: readonly Measure[]): KeyChart =>
  lines(title, measures, (metric, { members }) => `sum(${metric}${members})`);
export const rates = (title: KeyChart['title'], measures: readonly Measure[]): KeyChart =>
  lines(title, measures, (metric, scope) => `sum${perSecond('rate', metric, scope)}`);

export const SESSION_STATES: KeyChart = sums('chart.sessions', ['active', 'inTransaction', 'idle']);
export const TRANSACTIONS: KeyChart = rates('chart.transactions', ['commits', 'rollbacks']);
export const OLDEST_TRANSACTION: KeyChart = gauge('chart.oldest-transaction', SERIES.transaction, {
  unit: 'seconds',
});
export const OLDEST: KeyChart = {
  ...lines('chart.oldest', ['statement', 'transaction'], (metric, { members }) => `max(${metric}${members})`),
  unit: 'seconds',
};
