import { SampleColumns } from '#lib/model/series/points.ts';
import type { SampleSpan } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

/** The windows of thinned samples. Their blocks have this place in the list as `tier`; 0 has all samples. */
export const TIER_WINDOWS_MS: readonly Ms[] = [0, 300_000, 3_600_000];

/** A counter that falls more often in one window isn't a counter. */
const MAX_RESETS = 3;

/**
 * What a window needs of its samples: places in the series, from `first` to `end`.
 * @param before the last number of the window before, which is kept; -1: none
 */
const keptOf = (
  { points, stale }: SampleColumns,
  first: number,
  end: number,
  before: number,
): { readonly kept: Set<number>; readonly last: number } => {
  const kept = new Set<number>();
  const resets: number[] = [];
  let [lowest, highest, last] = [-1, -1, -1];
  const levelOf = (i: number): number => points.histograms.get(i)?.count ?? points.values[i] ?? Number.NaN;
  for (let i = first; i < end; i += 1) {
    if (stale.has(i)) {
      kept.add(i);
      continue;
    }
    const level = levelOf(i);
    const previous = last >= 0 ? last : before;
    if (previous >= 0 && level < levelOf(previous)) resets.push(Math.max(previous, first), i);
    if (lowest < 0 || level <= levelOf(lowest)) lowest = i;
    if (highest < 0 || level >= levelOf(highest)) highest = i;
    last = i;
  }
  if (last >= 0) kept.add(last);
  if (resets.length > 0) for (const i of [lowest, highest]) kept.add(i);
  if (resets.length <= 2 * MAX_RESETS) for (const i of resets) kept.add(i);
  return { kept, last: last >= 0 ? last : before };
};

/**
 * Leaves the last sample of each window. If the series fell in the window, its lowest and highest one stay, too, and a
 * counter keeps those around each reset: so increases, extremes and ends are the same as before.
 */
export const thinned = (samples: SampleColumns, windowMs: Ms): SampleColumns => {
  const { points, stale } = samples;
  const left = new SampleColumns();
  const windowOf = (i: number): number => Math.floor((points.instants[i] ?? 0) / windowMs);
  let before = -1;
  for (let first = 0, end = 0; first < samples.length; first = end) {
    const window = windowOf(first);
    while (end < samples.length && windowOf(end) === window) end += 1;
    const { kept, last } = keptOf(samples, first, end, before);
    before = last;
    for (const i of [...kept].sort((a, b) => a - b))
      left.push(
        points.instants[i] ?? 0,
        points.histograms.get(i) ?? points.values[i] ?? Number.NaN,
        stale.has(i),
      );
  }
  return left;
};

/**
 * The samples that the steps of a query see: a thinned series would have gaps, because its samples are further apart
 * than a query looks back. So each step gets the newest one, if it isn't older than the window.
 */
export const heldAtSteps = (
  samples: SampleColumns,
  windowMs: Ms,
  { to, steps }: SampleSpan,
): SampleColumns => {
  const { points, stale } = samples;
  const first = points.instants[0];
  const last = points.instants.at(-1);
  if (steps === null || steps.stepMs <= 0 || first === undefined || last === undefined || !samples.isRising)
    return samples;
  const held = new SampleColumns();
  const begin = Math.max(0, Math.ceil((first - steps.from) / steps.stepMs));
  for (let at = steps.from + begin * steps.stepMs; at <= Math.min(to, last + windowMs); at += steps.stepMs) {
    const i = points.countUntil(at) - 1;
    if (i < 0 || stale.has(i) || at - (points.instants[i] ?? 0) > windowMs) continue;
    held.push(at, points.histograms.get(i) ?? points.values[i] ?? Number.NaN, false);
  }
  return held;
};
