import type { Labels } from '#lib/model/series/labels.ts';
import { SampleColumns } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';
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
const GAPS = 9;

const columnsOf = (samples: Iterable<Sample>): SampleColumns => {
  if (samples instanceof SampleColumns) return samples;
  const columns = new SampleColumns();
  for (const { at, value, stale } of samples) columns.push(at, value, stale);
  return columns;
};

/** Null: there are only stale markers. */
const summaryOf = (labels: Labels, samples: Iterable<Sample>): Recent | null => {
  const { points, stale } = columnsOf(samples);
  const { instants, values } = points;
  const times = stale.size === 0 ? instants : instants.filter((_, i) => !stale.has(i));
  const [firstAt, at, value] = [times[0], instants.at(-1), values.findLast((_, i) => !stale.has(i))];
  if (firstAt === undefined || at === undefined || value === undefined) return null;
  const gaps: Ms[] = [];
  for (let i = Math.max(1, times.length - GAPS); i < times.length; i += 1)
    gaps.push((times[i] ?? 0) - (times[i - 1] ?? 0));
  const since = instants[values.findLastIndex((other, i) => other !== value || stale.has(i)) + 1] ?? at;
  return { labels, firstAt, at, value, hasEnded: stale.has(instants.length - 1), since, gaps };
};

/**
 * The series of these metrics that have an `instance`, the least recent first.
 * @param needsPast false: it is enough to read the last sample of that metric, and to leave out series that have ended
 */
export function* recentOf(
  store: SeriesStore,
  names: Iterable<string>,
  now: Ms,
  needsPast: (metric: string) => boolean,
): Task<Recent[]> {
  const found: Recent[] = [];
  for (const metric of names) {
    const steps = needsPast(metric) ? null : { from: now, stepMs: LOOKBACK_MS };
    for (const series of store.select(
      [{ name: '__name__', op: '=', value: metric }],
      now - LOOKBACK_MS,
      now,
      steps,
    )) {
      if (series === null) yield;
      else if (series.labels.instance !== undefined) {
        const recent = summaryOf(series.labels, series.samples);
        if (recent !== null) found.push(recent);
      }
    }
  }
  return found.sort((a, b) => a.at - b.at || Number(b.hasEnded) - Number(a.hasEnded));
}
