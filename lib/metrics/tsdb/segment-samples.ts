import type { Ms } from '#lib/model/time.ts';

import type { SteadySamples } from './page.ts';
import type { SampleBuffer } from './sample-buffer.ts';
import type { ClockTimes, Segment } from './segment.ts';

/** The entries of one series after another, in the same memory. */
const newestFirst: number[] = [];
const chainOrdinals: number[] = [];
const chainValues: number[] = [];
/** The changes of one series after another, so that the columns that are kept have the exact size. */
const changedValues: number[] = [];
const changeGaps: number[] = [];

/**
 * The ordinal from which to read a clock's scrapes: the last one before a time, which has the values current at
 * that time.
 */
const lastBefore = ({ at, isRising }: ClockTimes, instant: Ms): number => {
  if (!isRising) return 0;
  let low = 0;
  let high = at.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (at.at(middle) < instant) low = middle + 1;
    else high = middle;
  }
  return Math.max(0, low - 1);
};

const ordinalOfEntry = (written: number): number => (written < 0 ? -1 - written : written);

/** A series with samples at the scrapes of a clock. */
interface ClockedSeries {
  readonly ref: number;
  readonly clock: number;
  /** Series about the scrape itself continue when the scrape fails. */
  readonly report: boolean;
}

/**
 * Adds the samples of a series on a clock: the latest value at every scrape, or a stale marker where the series was
 * missing or the scrape failed.
 */
export const expandClocked = (
  segment: Segment,
  series: ClockedSeries,
  from: Ms,
  to: Ms,
  samples: SampleBuffer,
): void => {
  const times = segment.clocks.get(series.clock);
  if (times === undefined || (times.isRising && times.at.at(0) > to)) return;
  const { log, histograms } = segment;
  const begin = lastBefore(times, from);
  let next = -1;
  for (let entry = log.tail.get(series.ref); entry >= 0; entry = log.before(entry)) {
    const written = log.ordinal(entry);
    newestFirst[(next += 1)] = entry;
    chainOrdinals[next] = written;
    if (ordinalOfEntry(written) <= begin) break; // older entries are superseded
  }
  const anchor = segment.anchors.get(series.ref);
  // In one variable with histograms, each number would become an object.
  let value = typeof anchor === 'number' ? anchor : Number.NaN;
  let histogram = typeof anchor === 'object' ? anchor : undefined;
  let alive = anchor !== undefined;
  let wasAlive = alive;
  const mayFail = times.hasFailed && !series.report;
  for (let ordinal = begin; ordinal < times.at.length; ordinal += 1) {
    const at = times.at.at(ordinal);
    if (at > to && times.isRising) return;
    for (; next >= 0 && ordinalOfEntry(chainOrdinals[next] ?? 0) <= ordinal; next -= 1) {
      const entry = newestFirst[next] ?? 0;
      alive = (chainOrdinals[next] ?? 0) >= 0;
      value = log.value(entry);
      histogram = Number.isNaN(value) ? histograms.get(entry) : undefined;
    }
    const shown = alive && !(mayFail && times.down.at(ordinal) === 1);
    const isWanted = (shown || wasAlive) && at >= from && at <= to;
    wasAlive = shown;
    if (!isWanted) continue;
    if (!shown) samples.add(at, Number.NaN, true);
    else if (histogram === undefined) samples.addNumber(at, value);
    else samples.add(at, histogram, false);
  }
};

/** Adds the last sample of a series on a clock, and perhaps some before it. */
export const expandLast = (
  segment: Segment,
  series: ClockedSeries,
  from: Ms,
  to: Ms,
  samples: SampleBuffer,
): void => {
  const times = segment.clocks.get(series.clock);
  const count = samples.length;
  const last = times === undefined ? to : times.at.at(lastBefore(times, to));
  expandClocked(segment, series, Math.max(from, last), to, samples);
  // The series ended before the last scrape.
  if (samples.length === count) expandClocked(segment, series, from, to, samples);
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
  if (times === undefined || times.hasFailed || !times.isRising) return null;
  let count = log.chain(series.ref, chainOrdinals, chainValues);
  const anchor = segment.anchors.get(series.ref);
  if (typeof anchor === 'object') return null;
  // A histogram is NaN in the log.
  if (histograms.size > 0 && chainValues.slice(0, count).some(Number.isNaN)) return null;
  const isFirst = count > 0 && chainOrdinals[count - 1] === 0;
  if (isFirst) count -= 1;
  const first = isFirst ? chainValues[count] : anchor;
  if (first === undefined) return null;
  changedValues[0] = first;
  let changes = 1;
  let last = 0;
  for (let i = count - 1; i >= 0; i -= 1) {
    const ordinal = chainOrdinals[i] ?? 0;
    if (ordinal <= last) return null; // also where it became stale
    changeGaps[changes - 1] = ordinal - last - 1;
    changedValues[changes] = chainValues[i] ?? 0;
    changes += 1;
    last = ordinal;
  }
  return {
    length: instants.length,
    instants,
    changes: { changed: changedValues.slice(0, changes), gaps: changeGaps.slice(0, changes - 1) },
  };
};
