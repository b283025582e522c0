import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql, printExpr } from '#lib/query/promql/promql.ts';

/** What an objective measures: which events there are, and which of them are good. */
export type Indicator =
  /** Nodes that aren't down. An empty cluster stands for all nodes. */
  | { readonly kind: 'nodes'; readonly cluster: string }
  /** The time in which a cluster accepts writes, as its uptime counts it. */
  | { readonly kind: 'cluster'; readonly cluster: string }
  /** Successful scrapes of a job. */
  | { readonly kind: 'targets'; readonly job: string }
  /** Requests to a service that don't fail, by its spans. */
  | { readonly kind: 'errors'; readonly service: string }
  /** Requests to a service that take at most this long, by its spans. */
  | { readonly kind: 'latency'; readonly service: string; readonly thresholdMs: Ms }
  /** PromQL for the current rate or number of good events, and of all events. Their series are summed. */
  | { readonly kind: 'custom'; readonly good: string; readonly total: string };

/** A service level objective (Google, "The Site Reliability Workbook", chapter 2). */
export interface Objective {
  /** Identifies it, and is the label `objective` of its series and alerts. */
  readonly name: string;
  readonly indicator: Indicator;
  /** The share of events that should be good; above 0 and below 100. */
  readonly targetPercent: number;
  /** The rolling window. */
  readonly windowMs: Ms;
  /** Added to its alerts. */
  readonly labels: Labels;
  readonly annotations: Labels;
}

/** An objective as it is stored. Those from the configuration file are read-only. */
export interface StoredObjective extends Objective {
  readonly source: 'ui' | 'file';
}

const DAY_MS = 86_400_000;
export const MIN_WINDOW_MS = 7 * DAY_MS;
export const MAX_WINDOW_MS = 90 * DAY_MS;
export const DEFAULT_WINDOW_MS = 30 * DAY_MS;

/** The share of events that may be bad, without the rounding errors of the subtraction. */
export const budgetOf = ({ targetPercent }: Pick<Objective, 'targetPercent'>): number =>
  Number(((100 - targetPercent) / 100).toPrecision(8));

/** While Quorate has no network, targets look down and nodes keep their last state. That time isn't observed. */
const observed = (total: string): string => `(${total} unless on () quorate_monitor_isolated == 1)`;

const served = (metric: string, service: string, more = ''): string =>
  `sum(rate(traces_spanmetrics_${metric}{service=${JSON.stringify(service)}, span_kind="SPAN_KIND_SERVER"${more}}[1m]))`;

/**
 * PromQL for the good events and for all events of an indicator. Each returns at most one series, without labels.
 * @throws PromqlError for an invalid custom expression
 */
export const eventsOf = (indicator: Indicator): { readonly good: string; readonly total: string } => {
  switch (indicator.kind) {
    case 'nodes': {
      const { cluster } = indicator;
      const members =
        cluster === '' ? '' : ` and on (node) quorate_member_info{cluster=${JSON.stringify(cluster)}}`;
      // A node whose state is unknown is neither good nor bad.
      const count = (not: string): string => `sum(quorate_node_state{state!~"${not}"}${members})`;
      return { good: count('unknown|down'), total: observed(count('unknown')) };
    }
    case 'cluster': {
      const available = `quorate_cluster_availability{cluster=${JSON.stringify(indicator.cluster)}}`;
      return { good: `min(${available})`, total: observed(`group(${available})`) };
    }
    case 'targets': {
      const up = `up{job=${JSON.stringify(indicator.job)}}`;
      return { good: `sum(${up})`, total: observed(`count(${up})`) };
    }
    case 'errors':
      return {
        good: served('calls_total', indicator.service, ', status_code!="STATUS_CODE_ERROR"'),
        total: served('calls_total', indicator.service),
      };
    case 'latency': {
      const durations = served('latency', indicator.service);
      const total = `histogram_count(${durations})`;
      return {
        good: `${total} * histogram_fraction(-Inf, ${indicator.thresholdMs / 1000}, ${durations})`,
        total,
      };
    }
    case 'custom': {
      const sum = (text: string): string => `sum(${printExpr(parsePromql(text))})`;
      return { good: sum(indicator.good), total: sum(indicator.total) };
    }
  }
};
