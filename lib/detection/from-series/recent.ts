import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Queryable } from '#lib/query/promql/value.ts';

/** The last minutes of a series. */
export interface Recent {
  readonly labels: Labels;
  readonly firstAt: Ms;
  readonly at: Ms;
  /** The last one before it ended, if it has. */
  readonly value: number;
  readonly hasEnded: boolean;
  /** Since when it has had this value. */
  readonly since: Ms;
  /** Between its last samples. */
  readonly gaps: readonly Ms[];
}

export type SeriesStore = Pick<Queryable, 'select'>;

const LOOKBACK_MS = 300_000;

/** The series of these metrics that have an `instance`, the least recent first. */
export function* recentOf(
  store: SeriesStore,
  names: Iterable<string>,
  wanted: Labels,
  now: Ms,
): Task<Recent[]> {
  const found: Recent[] = [];
  for (const metric of names) {
    const matchers = Object.entries({ __name__: metric, ...wanted }).map(([name, value]) => ({
      name,
      op: '=' as const,
      value,
    }));
    for (const series of store.select(matchers, now - LOOKBACK_MS, now, null)) {
      yield;
      if (series?.labels.instance === undefined) continue;
      const all = [...series.samples];
      const samples = all.filter(({ stale }) => !stale);
      const [first, last, end] = [samples[0], samples.at(-1), all.at(-1)];
      if (first === undefined || last === undefined || end === undefined) continue;
      const times = samples.slice(-10).map(({ at }) => at);
      found.push({
        labels: series.labels,
        firstAt: first.at,
        at: end.at,
        value: last.value,
        hasEnded: end !== last,
        since: all[all.findLastIndex(({ value, stale }) => stale || value !== last.value) + 1]?.at ?? end.at,
        gaps: times.slice(1).map((at, i) => at - (times[i] ?? at)),
      });
    }
  }
  return found.sort((a, b) => a.at - b.at || Number(b.hasEnded) - Number(a.hasEnded));
}
