import type { FoundSeries } from '#lib/model/series/found-series.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { columnsOf, SampleColumns } from '#lib/model/series/points.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { EvalOptions, Queryable, VectorSample } from '#lib/query/promql/value.ts';

type Accepts = (labels: Labels) => boolean;

/** The stored samples. */
export interface Samples extends Queryable {
  /** The samples in `[from, to]` of a metric's series. Null where the caller can pause. */
  named(metric: string, accepts: Accepts, from: Ms, to: Ms): Iterable<FoundSeries | null>;
}

/** Samples at one time. */
export interface Source {
  /** The result of an instant query, if it is a vector. */
  readonly evaluate: (expr: Expr) => Task<readonly VectorSample[]>;
  /** How much the accepted counters of a metric have grown since `fromMs` before. Null where the caller can pause. */
  readonly growth: (metric: string, accepts: Accepts, fromMs: Ms) => Iterable<Growth | null>;
}

/** How much a counter has grown between its first and its last sample. */
export interface Growth {
  readonly labels: Labels;
  readonly increase: number;
  /** The part of it in the last 15 seconds, or in the last interval of a counter that is scraped less often. */
  readonly recent: number;
  /** The time that `recent` covers. */
  readonly recentMs: Ms;
  readonly spanMs: Ms;
  readonly lastAt: Ms;
}

/** Where metrics come from. */
export interface Sources {
  /** Without the series of targets whose last scrape failed. */
  readonly current: Source;
  /** Only these series; null: there are none. */
  readonly failed: Source | null;
}

const RECENT_MS = 15_000;

const FAILED = parsePromql('up == 0');

const targetOf = (labels: Labels): string => `${labelOf(labels, 'job')}\u0000${labelOf(labels, 'instance')}`;

const growthOf = ({ labels, samples }: FoundSeries, at: Ms): Growth => {
  const { points, stale } = samples instanceof SampleColumns ? samples : columnsOf(samples);
  const { instants, values } = points;
  let first = -1;
  let last = -1;
  let increase = 0;
  let recent = 0;
  let recentMs = 0;
  for (let i = 0; i < instants.length; i += 1) {
    if (stale.has(i)) continue;
    const value = values[i] ?? 0;
    const before = values[last] ?? value;
    // A counter that is lower than before was reset to 0 in between.
    const step = value < before ? value : value - before;
    increase += step;
    const time = instants[i] ?? 0;
    const isLatest = i === instants.length - 1 && at - time < 2 * (time - (instants[last] ?? time));
    if (at - time < RECENT_MS || isLatest) {
      recent += step;
      recentMs += time - (instants[last] ?? time);
    }
    if (first < 0) first = i;
    last = i;
  }
  const lastAt = instants[last] ?? at;
  return { labels, increase, recent, recentMs, spanMs: lastAt - (instants[first] ?? at), lastAt };
};

const sourceOf = (samples: Samples, at: Ms, bounds: Partial<EvalOptions>, isOwn: Accepts): Source => ({
  *evaluate(expr) {
    const own: Queryable = {
      *select(...selected) {
        for (const series of samples.select(...selected))
          if (series === null || isOwn(series.labels)) yield series;
      },
    };
    const { value } = yield* instantQuery(expr, own, at, bounds);
    return value.type === 'vector' ? value.samples : [];
  },
  *growth(metric, accepts, fromMs) {
    const isWanted: Accepts = (labels) => accepts(labels) && isOwn(labels);
    for (const series of samples.named(metric, isWanted, at - fromMs, at))
      yield series === null ? null : growthOf(series, at);
  },
});

/** Reads which targets failed. @param bounds the memory limits of queries */
export function* sourcesAt(samples: Samples, at: Ms, bounds: Partial<EvalOptions>): Task<Sources> {
  const all = sourceOf(samples, at, bounds, () => true);
  const failed = new Set((yield* all.evaluate(FAILED)).map(({ labels }) => targetOf(labels)));
  if (failed.size === 0) return { current: all, failed: null };
  const hasFailed: Accepts = (labels) => failed.has(targetOf(labels));
  return {
    current: sourceOf(samples, at, bounds, (labels) => !hasFailed(labels)),
    failed: sourceOf(samples, at, bounds, hasFailed),
  };
}
