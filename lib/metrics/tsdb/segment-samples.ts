import type { Ms } from '#lib/model/time.ts';

import { countBelow, countUpTo } from './binary-search.ts';
import { ordinalOf } from './change-log.ts';
import type { Chain } from './change-log.ts';
import type { SteadySamples } from './page.ts';
import type { SampleBuffer } from './sample-buffer.ts';
import type { ClockTimes, Segment } from './segment.ts';

/** The entries of one series after another, in the same memory. */
const newestFirst: number[] = [];
const chain: Chain = { entries: [], ordinals: [], values: [] };
/** The changes of one series after another, so that the columns that are kept have the exact size. */
const changedValues: number[] = [];
const changeGaps: number[] = [];

/** A series with samples at the scrapes of a clock. */
interface ClockedSeries {
  readonly ref: number;
  readonly clock: number;
  /** Series about the scrape itself continue when the scrape fails. */
  readonly report: boolean;
}

/** Adds the scrapes from `first` on, before `end`, if the series had a number at each. @returns whether it had */
const addSteady = (
  segment: Segment,
  ref: number,
  instants: readonly Ms[],
  first: number,
  end: number,
  samples: SampleBuffer,
): boolean => {
  const { ordinals, values } = chain;
  let count = segment.log.chain(ref, first, end, chain);
  for (let i = 0; i < count; i += 1) if ((ordinals[i] ?? 0) < 0 || Number.isNaN(values[i])) return false;
  if (count === 0 || (ordinals[count - 1] ?? 0) > first) {
    const anchor = segment.anchors.get(ref);
    if (typeof anchor !== 'number') return false;
    values[count++] = anchor;
  }
  for (let ordinal = first; ordinal < end; ordinal += 1) {
    while (count > 1 && (ordinals[count - 2] ?? 0) <= ordinal) count -= 1;
    samples.addNumber(instants[ordinal] ?? 0, values[count - 1] ?? 0);
  }
  return true;
};

/** Adds the samples in `[from, to]`, whatever they are. */
const addAny = (
  segment: Segment,
  { ref, report }: ClockedSeries,
  times: ClockTimes,
  from: Ms,
  to: Ms,
  samples: SampleBuffer,
): void => {
  const { entries, ordinals, values } = chain;
  // The scrape before shows whether the series becomes stale at the first one.
  const first = times.isRising ? Math.max(0, countBelow(times.at, from) - 1) : 0;
  const end = times.isRising ? countUpTo(times.at, to) : times.at.length;
  const failed = report ? null : times.failed;
  let next = segment.log.chain(ref, first, end, chain) - 1;
  let value = segment.anchors.get(ref);
  let wasAlive = value !== undefined;
  for (let ordinal = first; ordinal < end; ordinal += 1) {
    for (; next >= 0 && ordinalOf(ordinals[next] ?? 0) <= ordinal; next -= 1)
      value =
        (ordinals[next] ?? 0) < 0 ? undefined : (segment.histograms.get(entries[next] ?? 0) ?? values[next]);
    const shown = failed?.has(ordinal) === true ? undefined : value;
    const isAlive = shown !== undefined;
    const at = times.at[ordinal] ?? 0;
    if ((isAlive || wasAlive) && at >= from && at <= to) samples.add(at, shown ?? Number.NaN, !isAlive);
    wasAlive = isAlive;
  }
};

const hasFailed = ({ failed }: ClockTimes, first: number, end: number): boolean => {
  if (failed === null) return false;
  for (let ordinal = first; ordinal < end; ordinal += 1) if (failed.has(ordinal)) return true;
  return false;
};

/**
 * Adds the samples of a series on a clock: the latest value at every scrape, or a stale marker where the series was
 * missing or the scrape failed.
 * @param isLastOnly those before the last one may be left out
 */
export const expandClocked = (
  segment: Segment,
  series: ClockedSeries,
  from: Ms,
  to: Ms,
  samples: SampleBuffer,
  isLastOnly: boolean,
): void => {
  const times = segment.clocks.get(series.clock);
  if (times === undefined) return;
  if (times.isRising) {
    const end = countUpTo(times.at, to);
    if (end === 0 || (times.at[end - 1] ?? 0) < from) return;
    const first = isLastOnly ? end - 1 : countBelow(times.at, from);
    const isUp = series.report || !hasFailed(times, first, end);
    if (isUp && addSteady(segment, series.ref, times.at, first, end, samples)) return;
  }
  addAny(segment, series, times, from, to, samples);
};

/**
 * Adds the samples of a series with its own timestamps, oldest first. At equal timestamps, the last one written
 * comes first.
 */
export const expandOwn = (
  segment: Segment,
  ref: number,
  from: Ms,
  to: Ms,
  samples: SampleBuffer,
  isLastOnly = false,
): void => {
  const { own } = segment;
  const count = own.find(ref, from, to, isLastOnly, newestFirst);
  const entries = own.isOrdered(ref)
    ? newestFirst
    : newestFirst
        .slice(0, count)
        .sort((a, b) => own.at(a) - own.at(b))
        .reverse();
  own.copy(entries, count, segment.ownHistograms.size === 0 ? null : segment.ownHistograms, samples);
};

/**
 * The samples of a series that had a number at every scrape of its clock, as changes.
 * @param instants the timestamps of the clock
 * @returns null if the series has other samples
 */
export const steadySamples = (
  segment: Segment,
  series: ClockedSeries,
  instants: readonly number[],
): SteadySamples | null => {
  const { log, histograms } = segment;
  const times = segment.clocks.get(series.clock);
  if (times === undefined || times.failed !== null || !times.isRising) return null;
  const { ordinals, values } = chain;
  let count = log.chain(series.ref, -1, times.at.length, chain);
  const anchor = segment.anchors.get(series.ref);
  if (typeof anchor === 'object') return null;
  // A histogram is NaN in the log.
  if (histograms.size > 0 && values.slice(0, count).some(Number.isNaN)) return null;
  const isFirst = count > 0 && ordinals[count - 1] === 0;
  if (isFirst) count -= 1;
  const first = isFirst ? values[count] : anchor;
  if (first === undefined) return null;
  changedValues[0] = first;
  let changes = 1;
  let last = 0;
  for (let i = count - 1; i >= 0; i -= 1) {
    const ordinal = ordinals[i] ?? 0;
    if (ordinal <= last) return null; // also where it became stale
    changeGaps[changes - 1] = ordinal - last - 1;
    changedValues[changes] = values[i] ?? 0;
    changes += 1;
    last = ordinal;
  }
  return {
    length: instants.length,
    instants,
    changes: { changed: changedValues.slice(0, changes), gaps: changeGaps.slice(0, changes - 1) },
  };
};
