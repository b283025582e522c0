import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

import { refsOfAny, ValuesByRef } from './by-ref.ts';
import { ChangeLog } from './change-log.ts';
import { OwnLog } from './own-log.ts';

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

export interface ClockTimes {
  readonly at: Ms[];
  /** The ordinals of the scrapes that failed; null: none did. */
  failed: Set<number> | null;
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
      times = { at: [], failed: null, isRising: true };
      this.clocks.set(clock, times);
    }
    times.isRising &&= at > (times.at.at(-1) ?? Number.NEGATIVE_INFINITY);
    if (down) (times.failed ??= new Set()).add(times.at.length);
    times.at.push(at);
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
  instants(clock: number): readonly Ms[] {
    return this.clocks.get(clock)?.at ?? [];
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
