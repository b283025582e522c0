import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

/** Samples that are further apart always have a gap between them. */
export const MAX_INTERVAL_MS: Ms = 600_000;
/** Allows for a late scrape, but not for a missed one. */
const TOLERANCE = 1.5;

/**
 * The samples for whose time a series has nothing stored. Two servers scrape a target at different moments, so
 * comparing timestamps alone would double sums and counts for as long as both ran.
 * @param given oldest first, like `stored`
 */
export const uncovered = (given: readonly Sample[], stored: readonly Sample[]): readonly Sample[] => {
  if (stored.length === 0) return given;
  const intervals = Float64Array.from(stored.slice(1), ({ at }, i) => at - (stored[i]?.at ?? at)).sort();
  const longest = Math.min(MAX_INTERVAL_MS, TOLERANCE * (intervals[(intervals.length - 1) >> 1] ?? 0));
  let next = 0;
  return given.filter(({ at }) => {
    while ((stored[next]?.at ?? Infinity) < at) next += 1;
    const [before, after] = [stored[next - 1], stored[next]];
    if (after?.at === at) return false;
    return before === undefined || after === undefined || before.stale || after.at - before.at > longest;
  });
};
