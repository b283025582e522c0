import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

/** The last time that a server refused samples for good. */
export interface Loss {
  readonly at: Ms;
  readonly error: string;
}

/** Beyond this, a loss counts for every metric. */
const MAX_METRICS = 20_000;

/**
 * Remembers of which metrics one destination lacks samples.
 * @param before the last loss before the start, whose metrics aren't known
 */
export const createLostSamples = (before: Loss | null) => {
  const byMetric = new Map<string, Loss>();
  let ofAll = before;
  let last = before;
  return {
    add: (series: readonly { readonly labels: Labels }[], loss: Loss): void => {
      last = loss;
      for (const { labels } of series) byMetric.set(labels.__name__ ?? '', loss);
      if (byMetric.size <= MAX_METRICS) return;
      byMetric.clear();
      ofAll = loss;
    },
    /** @param metric absent: of any */
    last: (metric?: string): Loss | null => (metric === undefined ? last : (byMetric.get(metric) ?? ofAll)),
  };
};

export type LostSamples = ReturnType<typeof createLostSamples>;
