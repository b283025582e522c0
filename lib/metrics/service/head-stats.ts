import type { Head } from '#lib/metrics/tsdb/head.ts';
import type { SeriesInfo } from '#lib/metrics/tsdb/series-index.ts';
import { RefSet } from '#lib/metrics/tsdb/ref-set.ts';
import { compileMatchers } from '#lib/metrics/tsdb/matcher.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

interface Counted {
  readonly name: string;
  readonly value: number;
}

/** What the series in memory consist of, largest numbers first. */
export interface HeadStats {
  readonly series: number;
  readonly labelPairs: number;
  /** Series that have samples in memory. */
  readonly sampled: number;
  readonly firstAt: Ms | null;
  readonly lastAt: Ms | null;
  readonly seriesByMetric: readonly Counted[];
  readonly valuesByLabel: readonly Counted[];
  readonly bytesByLabel: readonly Counted[];
  readonly seriesByPair: readonly Counted[];
}

const ALL = compileMatchers([]);

const most = (counts: Iterable<readonly [string, number]>, limit: number): Counted[] =>
  Array.from(counts, ([name, value]) => ({ name, value }))
    .sort((a, b) => b.value - a.value || (a.name < b.name ? -1 : 1))
    .slice(0, limit);

/** Counts the labels of all series in memory. @param limit how many entries each list has */
export function* headStats(
  head: Pick<Head, 'match' | 'mark' | 'firstAt' | 'lastAt'>,
  limit: number,
): Task<HeadStats> {
  const values = new Map<string, Map<string, number>>();
  const held = new RefSet();
  head.mark(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY, held);
  let [series, sampled] = [0, 0];
  const add = ({ ref, labels }: SeriesInfo): void => {
    series += 1;
    if (held.has(ref)) sampled += 1;
    for (const [name, value] of Object.entries(labels)) {
      const counts = values.get(name) ?? new Map<string, number>();
      values.set(name, counts.set(value, (counts.get(value) ?? 0) + 1));
    }
  };
  for (const part of head.match(ALL)) {
    part.forEach(add);
    yield;
  }
  const bytesOf = (name: string, counts: ReadonlyMap<string, number>): number =>
    counts.entries().reduce((sum, [value, count]) => sum + (name.length + value.length) * count, 0);
  return {
    series,
    sampled,
    labelPairs: values.values().reduce((sum, counts) => sum + counts.size, 0),
    firstAt: head.firstAt,
    lastAt: head.lastAt,
    seriesByMetric: most(values.get('__name__') ?? [], limit),
    valuesByLabel: most(
      values.entries().map(([name, counts]) => [name, counts.size]),
      limit,
    ),
    bytesByLabel: most(
      values.entries().map(([name, counts]) => [name, bytesOf(name, counts)]),
      limit,
    ),
    seriesByPair: most(
      values
        .entries()
        .flatMap(([name, counts]) =>
          counts.entries().map(([value, count]): [string, number] => [`${name}=${value}`, count]),
        ),
      limit,
    ),
  };
}
