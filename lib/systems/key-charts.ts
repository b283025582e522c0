import type { MessageCode } from '#lib/messages/message.ts';
import type { Unit } from '#lib/model/series/unit.ts';

/** What a page fills into the queries of its charts. */
export interface ChartScope {
  /** The selector of the members that it shows, such as `{cluster="orders"}`. */
  readonly members: string;
  /** The range of rates, such as `[2m]`. */
  readonly window: string;
}

/** A chart that the pages of a system's clusters and members show without setup. */
export interface KeyChart {
  readonly title: Extract<MessageCode, `chart.${string}`>;
  readonly unit?: Unit;
  /** PromQL for one series per member, or per value of the label `by`. */
  readonly query: (scope: ChartScope) => string;
  /** The metric with the value that must not be reached; 0 means that there is no limit. */
  readonly limit?: string;
  /** For series that aren't those of members. Only the page of the cluster shows them, except those by `state`. */
  readonly by?: 'cluster' | 'group' | 'state';
}

type Options = Omit<KeyChart, 'title' | 'query'>;

/** Draws a metric as it is. */
export const gauge = (title: KeyChart['title'], metric: string, options: Options = {}): KeyChart => ({
  title,
  query: ({ members }) => metric + members,
  ...options,
});

/** PromQL for the change per second. It ends with the series: a window alone would show a dead member at work for minutes. */
export const perSecond = (by: 'rate' | 'deriv', metric: string, { members, window }: ChartScope): string =>
  `(${by}(${metric}${members}${window}) and ${metric}${members})`;

/** Draws how much a counter rises per second. */
export const rate = (title: KeyChart['title'], metric: string): KeyChart => ({
  title,
  query: (scope) => perSecond('rate', metric, scope),
});

/** A log position falls when a member is restored, which `rate` would take for a restart from zero. */
export const COMMITS: KeyChart = {
  title: 'chart.commits',
  query: (scope) => `${perSecond('deriv', 'quorate_member_commit_index', scope)} >= 0`,
};
export const LOG_BYTES: KeyChart = { ...COMMITS, title: 'chart.log-bytes', unit: 'bytes' };
export const LAG = gauge('chart.lag-entries', 'quorate_member_applied_lag');
export const LAG_BYTES: KeyChart = { ...LAG, title: 'chart.lag', unit: 'bytes' };
export const UNHEARD = gauge('chart.unheard', 'quorate_member_unheard_by');
export const MARGIN: KeyChart = {
  title: 'chart.margin',
  query: ({ members }) => `min by (cluster) (quorate_cluster_quorum_margin${members})`,
  by: 'cluster',
};
export const UNDER_REPLICATED = gauge('chart.under-replicated', 'quorate_cluster_groups_under_replicated', {
  by: 'cluster',
});
export const LEADERLESS = gauge('chart.leaderless', 'quorate_cluster_groups_without_leader', {
  by: 'cluster',
});
export const CONSUMER_LAG = gauge('chart.consumer-lag', 'quorate_consumer_group_lag_records', {
  by: 'group',
});
