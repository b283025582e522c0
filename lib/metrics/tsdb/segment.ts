import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { SampleBuffer } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import { refsOfAny, ValuesByRef } from './by-ref.ts';
import { ChangeLog } from './change-log.ts';
import { bytes, floats } from './column.ts';
import type { Column } from './column.ts';
import { OwnLog } from './own-log.ts';
import type { SteadySamples } from './page.ts';

/**
 * A scrape: its clock, its timestamp and whether it failed. Ordinals count the scrapes of a clock from the start of
 * the segment.
 */
export interface Tick {
  readonly clock: number;
  readonly at: Ms;
  readonly down: boolean;
}

/** The values of a column that are histograms, by index. The column has NaN there. */
export type HistogramsIn = ReadonlyMap<number, Histogram>;

/** The changes in a time range, as stored in one journal record. All columns are parallel to `ref`. */
export interface Changes {
  /** True for the first record of a segment. `anchors` then hold the values that were current when it started. */
  readonly fresh: boolean;
  readonly anchors: {
    readonly ref: Int32Array;
    readonly value: Float64Array;
    readonly histograms: HistogramsIn;
  };
  readonly clocks: readonly Tick[];
  /** Values on a clock. `ordinal` is negative (−1 − ordinal) where the series became stale. */
  readonly log: {
    readonly ref: Int32Array;
    readonly ordinal: Int32Array;
    readonly value: Float64Array;
    readonly histograms: HistogramsIn;
  };
  /** Samples with their own timestamps. */
  readonly own: {
    readonly ref: Int32Array;
    readonly at: Float64Array;
    readonly value: Float64Array;
    readonly stale: Uint8Array;
    readonly histograms: HistogramsIn;
  };
}

const NO_HISTOGRAMS: HistogramsIn = new Map();

/** A record that only adds series. */
export const NO_CHANGES: Changes = {
  fresh: false,
  anchors: { ref: new Int32Array(), value: new Float64Array(), histograms: NO_HISTOGRAMS },
  clocks: [],
  log: {
    ref: new Int32Array(),
    ordinal: new Int32Array(),
    value: new Float64Array(),
    histograms: NO_HISTOGRAMS,
  },
  own: {
    ref: new Int32Array(),
    at: new Float64Array(),
    value: new Float64Array(),
    stale: new Uint8Array(),
    histograms: NO_HISTOGRAMS,
  },
};

interface ClockTimes {
  readonly at: Column<Float64Array>;
  readonly down: Column<Uint8Array>;
  hasFailed: boolean;
  /** Whether each timestamp is later than the previous one. False if the wall clock was set back. */
  isRising: boolean;
}

/** The histograms among some values of a column, by their index in this part. */
const histogramsIn = (values: Float64Array, all: HistogramsIn, from: number): HistogramsIn => {
  if (all.size === 0) return NO_HISTOGRAMS;
  const found = new Map<number, Histogram>();
  for (let i = 0; i < values.length; i += 1) {
    const histogram = Number.isNaN(values[i]) ? all.get(from + i) : undefined;
    if (histogram !== undefined) found.set(i, histogram);
  }
  return found;
};

/** The memory of a histogram, counted in changes of a number. */
const weightOf = ({ positive, negative }: Histogram): number =>
  10 + Math.ceil((positive.counts.length + negative.counts.length) / 2);

const numberOf = (value: SampleValue): number => (typeof value === 'object' ? Number.NaN : value);

/** The changes in a time range. The entries of each series form a linked list, newest first. */
export class Segment {
  readonly clocks = new Map<number, ClockTimes>();
  /** The changes of series on a clock. */
  readonly log: ChangeLog;
  readonly histograms = new Map<number, Histogram>();
  /** The samples with their own timestamps. */
  readonly own = new OwnLog();
  readonly ownHistograms = new Map<number, Histogram>();
  /** The current values when the segment started. */
  readonly anchors: ValuesByRef;
  firstAt: Ms | null = null;
  lastAt: Ms = 0;
  /** The number of the last journal record with changes of this segment, or null. */
  lastRecord: number | null = null;
  /** The segment that was opened after this one. */
  following: Segment | null = null;
  /** The journal records of this segment, and how many samples with their own timestamps it had after each. */
  readonly #records: { readonly seq: number; readonly own: number }[] = [];
  /** The progress of `take`. Ticks store the length of the log, so that a record can end between two scrapes. */
  #ticks: { readonly tick: Tick; readonly logLength: number }[] = [];
  #taken = { isFresh: true, log: 0, own: 0 };
  /** The memory of all histograms, counted in changes of a number. */
  #histogramWeight = 0;

  constructor(anchors = new ValuesByRef(), log = new ChangeLog()) {
    this.anchors = anchors;
    this.log = log;
  }

  get entries(): number {
    return this.log.length + this.own.length + this.#histogramWeight;
  }

  tick(tick: Tick): void {
    const { clock, at, down } = tick;
    let times = this.clocks.get(clock);
    if (times === undefined) {
      times = { at: floats(), down: bytes(), hasFailed: false, isRising: true };
      this.clocks.set(clock, times);
    }
    times.isRising &&= times.at.length === 0 || at > times.at.at(times.at.length - 1);
    times.at.push(at);
    times.down.push(down ? 1 : 0);
    times.hasFailed ||= down;
    this.#ticks.push({ tick, logLength: this.log.length });
    this.#saw(at);
  }

  change(ref: number, ordinal: number, value: SampleValue, stale: boolean): void {
    if (typeof value === 'object') this.#keep(this.histograms, this.log.length, value);
    this.log.push(ref, stale ? -1 - ordinal : ordinal, numberOf(value));
  }

  point(ref: number, at: Ms, value: SampleValue, stale: boolean): void {
    if (typeof value === 'object') this.#keep(this.ownHistograms, this.own.length, value);
    this.own.push(ref, at, numberOf(value), stale);
    this.#saw(at);
  }

  /** Adds the samples of a journal record that have their own timestamps. */
  points({ ref, at, value, stale, histograms }: Changes['own']): void {
    const { own } = this;
    for (const [i, histogram] of histograms) this.#keep(this.ownHistograms, own.length + i, histogram);
    for (let i = 0; i < ref.length; i += 1) {
      const instant = at[i] ?? 0;
      own.push(ref[i] ?? 0, instant, value[i] ?? 0, stale[i] === 1);
      this.#saw(instant);
    }
  }

  /** Whether everything is in the journal. */
  get isTaken(): boolean {
    return (
      this.#ticks.length === 0 && this.#taken.log === this.log.length && this.#taken.own === this.own.length
    );
  }

  /** The timestamps of a clock. */
  instants(clock: number): number[] {
    return [...(this.clocks.get(clock)?.at.slice(0) ?? [])];
  }

  /** Whether a series has a sample in this segment, or had a value when it started. */
  has(ref: number): boolean {
    return this.log.tail.has(ref) || this.own.tail.has(ref) || this.anchors.has(ref);
  }

  /** All series of the segment, in ascending order. */
  refs(): number[] {
    return refsOfAny([this.anchors, this.log.tail, this.own.tail]);
  }

  /**
   * The next changes that aren't in the journal yet, oldest first, or null.
   * @param maxEntries approximate limit. A scrape is never split, because its series would keep older values after
   * a restart
   */
  take(maxEntries: number): Changes | null {
    const { isFresh, log, own } = this.#taken;
    const ticks = this.#ticks;
    if (this.isTaken) return null;
    let tickEnd = ticks.length;
    let logEnd = this.log.length;
    if (logEnd - log > maxEntries) {
      const cut = ticks.findLastIndex(({ logLength }, i) => i > 0 && logLength - log <= maxEntries);
      tickEnd = cut > 0 ? cut : Math.min(1, ticks.length);
      logEnd = ticks[tickEnd]?.logLength ?? logEnd;
    }
    const ownEnd = Math.min(this.own.length, own + maxEntries);
    const changed = this.log.slice(log, logEnd);
    const added = this.own.slice(own, ownEnd);
    this.#ticks = ticks.slice(tickEnd);
    this.#taken = { isFresh: false, log: logEnd, own: ownEnd };
    return {
      fresh: isFresh,
      anchors: isFresh ? this.anchors.columns() : NO_CHANGES.anchors,
      clocks: ticks.slice(0, tickEnd).map(({ tick }) => tick),
      log: { ...changed, histograms: histogramsIn(changed.value, this.histograms, log) },
      own: { ...added, histograms: histogramsIn(added.value, this.ownHistograms, own) },
    };
  }

  /** Notes which journal record has the changes of the last `take`. */
  recordedAs(seq: number): void {
    this.#records.push({ seq, own: this.#taken.own });
  }

  get firstRecord(): number | null {
    return this.#records[0]?.seq ?? null;
  }

  /** How many samples with their own timestamps are in the journal up to a record; null: the record is older. */
  ownUntil(record: number): number | null {
    return this.#records.findLast(({ seq }) => seq <= record)?.own ?? null;
  }

  /** Marks everything added so far as recorded, because it was replayed from the journal. */
  markTaken(): void {
    this.#ticks = [];
    this.#taken = { isFresh: false, log: this.log.length, own: this.own.length };
  }

  #keep(histograms: Map<number, Histogram>, entry: number, histogram: Histogram): void {
    histograms.set(entry, histogram);
    this.#histogramWeight += weightOf(histogram);
  }

  #saw(at: Ms): void {
    if (this.firstAt === null || at < this.firstAt) this.firstAt = at;
    if (at > this.lastAt) this.lastAt = at;
  }
}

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
  if (times === undefined) return;
  const begin = lastBefore(times, from);
  const chain: number[] = [];
  for (let entry = segment.log.tail.get(series.ref); entry >= 0; entry = segment.log.before(entry)) {
    chain.push(entry);
    if (ordinalOfEntry(segment.log.ordinal(entry)) <= begin) break; // older entries are superseded
  }
  const anchor = segment.anchors.get(series.ref);
  let value: SampleValue = anchor ?? Number.NaN;
  let alive = anchor !== undefined;
  let wasAlive = alive;
  let next = chain.length - 1;
  for (let ordinal = begin; ordinal < times.at.length; ordinal += 1) {
    for (; next >= 0; next -= 1) {
      const entry = chain[next] ?? 0;
      const written = segment.log.ordinal(entry);
      if (ordinalOfEntry(written) > ordinal) break;
      alive = written >= 0;
      if (alive) value = segment.histograms.get(entry) ?? segment.log.value(entry);
    }
    const shown = alive && (series.report || times.down.at(ordinal) === 0);
    const at = times.at.at(ordinal);
    if (times.isRising && at > to) return;
    if ((shown || wasAlive) && at >= from && at <= to) samples.push(at, shown ? value : Number.NaN, !shown);
    wasAlive = shown;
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

/** The entries of one series after another, in the same memory. */
const newestFirst: number[] = [];
const chainOrdinals: number[] = [];
const chainValues: number[] = [];
/** The changes of one series after another, so that the columns that are kept have the exact size. */
const changedValues: number[] = [];
const changeGaps: number[] = [];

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
