import type { Ms } from '#lib/model/time.ts';

import type { MatrixSeries } from '../promql/value.ts';

/**
 * Each monitor writes the time into this series once a second, and reads it back from the store. Remote write sends
 * samples in the order of their time, so it shows how far the store has them all. Replicas share the label `writer`.
 */
export const WATERMARK = 'quorate_store_watermark_seconds';

/** After an outage, other writers have this long to send what they kept. One that is gone mustn't stop rules forever. */
const CATCH_UP_MS: Ms = 300_000;
/** Writers fall behind at slightly different times when an outage begins. */
const SPREAD_MS: Ms = 60_000;
const MIN_GAP_MS: Ms = 15_000;

/**
 * Finds samples that the store returns twice among the watermarks of one writer.
 * @returns the names of the labels in which the copies differ; null if there are no copies
 */
export const copiesIn = (series: readonly MatrixSeries[], since: Ms): string[] | null => {
  const seen = new Map<Ms, MatrixSeries['labels']>();
  for (const { labels, points } of series)
    for (const at of points.instants) {
      const other = seen.get(at);
      if (other !== undefined)
        return Object.keys({ ...labels, ...other }).filter((name) => labels[name] !== other[name]);
      if (at >= since) seen.set(at, labels);
    }
  return null;
};

/** Whether the watermarks of a writer cover a time range without a gap. */
export const covers = (marks: readonly Ms[], from: Ms, to: Ms): boolean => {
  const sorted = [...new Set(marks)].sort((a, b) => a - b);
  const spans = sorted.slice(1).map((end, i) => ({ start: sorted[i] ?? end, end }));
  // A store that deduplicates may keep only one of them in each scrape interval.
  const usualMs =
    spans.map(({ start, end }) => end - start).sort((a, b) => a - b)[(spans.length - 1) >> 1] ?? 0;
  const gaps = spans.filter(({ start, end }) => end - start > Math.max(MIN_GAP_MS, 2 * usualMs));
  return marks.some((at) => at <= from) && !gaps.some(({ start, end }) => start < to && end > from);
};

/** Remembers who wrote to a store before an outage, until they have caught up. */
export const createCatchUp = () => {
  let writers: readonly string[] = [];
  let failedAt = -Infinity;
  return {
    failed: (at: Ms): void => void (failedAt = at),
    /**
     * @param newest the watermark of each writer
     * @param at the time up to which the store should have everything
     * @returns the writers that are still awaited
     */
    awaited: (newest: ReadonlyMap<string, Ms>, at: Ms): string[] => {
      const late = writers.filter((writer) => (newest.get(writer) ?? -Infinity) < at);
      if (late.length > 0 && at - failedAt < CATCH_UP_MS) return late;
      failedAt = -Infinity;
      writers = [...newest].filter(([, mark]) => mark >= at - SPREAD_MS).map(([writer]) => writer);
      return [];
    },
  };
};
