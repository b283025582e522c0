import type { Ms } from '#lib/model/time.ts';

import type { Sensitivity } from './monitor-config.ts';
import type { MonitorState } from './state.ts';

/** What each limit of silence would have meant for a job or cluster in the last week. */
export interface SensitivityReport {
  /** For how much of the week its gaps were recorded. */
  readonly recordedMs: Ms;
  readonly intervalMs: Ms;
  /** After how much silence a typical node is down now; null: an observer decides that. */
  readonly downAfterMs: Ms | null;
  /** How many recorded gaps reached `downAfterMs`. */
  readonly falseAlarms: number;
  readonly settings: Sensitivity;
  /** Ascending. */
  readonly limits: { readonly silenceMs: Ms; readonly falseAlarms: number }[];
}

const LIMITS_MS = [2, 3, 4, 5, 6, 8, 10, 12, 15, 20, 25, 30, 45, 60, 90, 120].map(
  (seconds) => seconds * 1000,
);
/** In intervals, for jobs with rare heartbeats. */
const LIMITS_INTERVALS = [3, 4, 5, 6, 8, 10];
const RARE_MS = 15_000;

const limitsOf = (intervalMs: Ms): Ms[] =>
  intervalMs > RARE_MS
    ? LIMITS_INTERVALS.map((count) => count * intervalMs)
    : LIMITS_MS.filter((limitMs) => limitMs >= 2.5 * intervalMs);

/** Null: the cluster doesn't exist, or none of its members is judged by its own heartbeats. */
export const sensitivityOf = ({ groups, nodes }: MonitorState, cluster: string): SensitivityReport | null => {
  const members = (groups.get(cluster)?.plan.members ?? [])
    .flatMap(({ node }) => nodes.get(node)?.runtime ?? [])
    .filter(({ plan }) => plan.pool === cluster && plan.isSecondary !== true)
    .map((runtime) => ({ runtime, downAfterMs: Math.round(runtime.frozenDownAfterMs()) }))
    .toSorted((a, b) => a.downAfterMs - b.downAfterMs);
  const typical = members[members.length >> 1];
  if (typical === undefined) return null;
  const { plan, pool, detection } = typical.runtime;
  const { tolerateMs, maxSilenceMs, budget } = detection;
  const limits = limitsOf(plan.etaMs);
  // An alarm about a silence that far outlasts every limit wasn't false.
  const outageMs = 2 * Math.max(...limits, typical.downAfterMs);
  const isRelayed = plan.via !== undefined;
  return {
    recordedMs: isRelayed ? 0 : pool.gaps.recordedMs(),
    intervalMs: plan.etaMs,
    downAfterMs: isRelayed ? null : typical.downAfterMs,
    falseAlarms: pool.gaps.count(typical.downAfterMs, outageMs),
    settings: { tolerateMs, maxSilenceMs, budget },
    limits: limits.map((silenceMs) => ({ silenceMs, falseAlarms: pool.gaps.count(silenceMs, outageMs) })),
  };
};
