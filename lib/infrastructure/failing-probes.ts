import { FAILING_PROBES } from '#lib/model/probes.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { EvalOptions, Queryable } from '#lib/query/promql/value.ts';

import type { Samples } from './sources.ts';

/** The probes of one job of a blackbox exporter that fail. */
export interface FailingProbes {
  readonly job: string;
  readonly count: number;
  /** The `instance` of one of them. */
  readonly target: string;
}

const FAILING = parsePromql(FAILING_PROBES);

export function* failingProbesAt(
  samples: Queryable,
  at: Ms,
  bounds: Partial<EvalOptions>,
): Task<FailingProbes[]> {
  const { value } = yield* instantQuery(FAILING, samples, at, bounds);
  const byJob = Map.groupBy(value.type === 'vector' ? value.samples : [], ({ labels }) =>
    labelOf(labels, 'job'),
  );
  return Array.from(byJob, ([job, own]) => ({
    job,
    count: own.length,
    target: own.map(({ labels }) => labelOf(labels, 'instance')).sort()[0] ?? '',
  })).sort((a, b) => a.job.localeCompare(b.job));
}

const LOOKBACK_MS = 5 * 60_000;

/** The jobs that have such probes at all. It reads only labels, so it needn't wait for its turn among the queries. */
export const probeJobsAt = (samples: Samples, at: Ms): string[] => {
  const jobs = new Set<string>();
  const note = (labels: Labels): boolean => {
    jobs.add(labelOf(labels, 'job'));
    return false;
  };
  Array.from(samples.named('probe_success', note, at - LOOKBACK_MS, at));
  return [...jobs];
};
