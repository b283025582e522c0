import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PointColumns } from '#lib/model/series/points.ts';
import type { StartLookup } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import type { VectorSelector } from './ast.ts';

export interface HistogramPoint {
  readonly at: Ms;
  readonly histogram: Histogram;
}

/** The start timestamps of a series. */
export interface Starts {
  readonly of: StartLookup;
  /** How far before an extended range a start is seen. */
  readonly lookbackMs: Ms;
}

/** A series in the memory of a query. */
export interface HeldSeries {
  readonly labels: Labels;
  readonly points: PointColumns;
  /** Only for functions that find resets by them. */
  readonly starts?: Starts;
}

export interface Span {
  readonly from: Ms;
  readonly to: Ms;
}

/** The samples of a window: numbers in columns, and histograms. */
export interface WindowSamples {
  readonly instants: readonly Ms[];
  readonly values: readonly number[];
  readonly histograms: readonly HistogramPoint[];
}

const NO_HISTOGRAMS: readonly HistogramPoint[] = [];

/** Whether a value differs in some way from the one before. */
export type Comparison = (before: number, after: number) => boolean;

/** The index of the first point after a time, or at it if the range is closed. */
const firstIn = (points: PointColumns, from: Ms, isClosed: boolean): number => {
  let first = points.firstAfter(from);
  while (isClosed && points.instants[first - 1] === from) first -= 1;
  return first;
};

/** The samples of a series in `(from, to]`. It moves from one step to the next. */
export class Window implements WindowSamples {
  readonly labels: Labels;
  /** An extended window also has samples outside of its bounds. */
  readonly extended: VectorSelector['extended'];
  /** All numbers of the series. Those in the window are from `first` on, before `end`. */
  readonly numbers: PointColumns;
  readonly starts: Starts | null;
  first = 0;
  end = 0;
  from: Ms = 0;
  to: Ms = 0;
  histograms: readonly HistogramPoint[] = NO_HISTOGRAMS;
  /** All histograms of the series, and their times. They lie apart, so that functions of numbers stay fast. */
  readonly #all: { readonly histograms: HistogramPoint[]; readonly times: PointColumns } | null = null;
  /** Those that `pairs` counted last. */
  readonly #counted = { first: 0, end: 0, pairs: 0 };

  constructor({ labels, points, starts }: HeldSeries, extended: VectorSelector['extended'] = null) {
    this.labels = labels;
    this.extended = extended;
    this.starts = starts ?? null;
    this.numbers = points;
    if (points.histograms.size === 0) return;
    this.numbers = new PointColumns();
    this.#all = { histograms: [], times: new PointColumns() };
    for (const { at, value, histogram } of points) {
      if (histogram === undefined) this.numbers.push(at, value);
      else {
        this.#all.histograms.push({ at, histogram });
        this.#all.times.push(at, Number.NaN);
      }
    }
  }

  /** How many numbers it has. */
  get count(): number {
    return this.end - this.first;
  }

  /** The timestamps of its numbers, as a copy. */
  get instants(): readonly Ms[] {
    return this.numbers.instants.slice(this.first, this.end);
  }

  /** Its numbers, as a copy. */
  get values(): readonly number[] {
    return this.numbers.values.slice(this.first, this.end);
  }

  /**
   * Counts the neighboring numbers that differ. Each is compared when it enters and when it leaves, however many steps
   * see it.
   * @param differs always the same for this window
   */
  pairs(differs: Comparison): number {
    const { values } = this.numbers;
    const counted = this.#counted;
    const isNear = this.first >= counted.first && this.first < counted.end && this.end >= counted.end;
    let first = isNear ? counted.first : this.first;
    let end = isNear ? counted.end : this.first + 1;
    let pairs = isNear ? counted.pairs : 0;
    for (; end < this.end; end += 1) if (differs(values[end - 1] ?? 0, values[end] ?? 0)) pairs += 1;
    for (; first < this.first; first += 1)
      if (differs(values[first] ?? 0, values[first + 1] ?? 0)) pairs -= 1;
    counted.first = first;
    counted.end = end;
    counted.pairs = pairs;
    return pairs;
  }

  /**
   * @param reach the time range of its samples
   * @param isClosed includes samples at the start of this range
   */
  moveTo({ from, to }: Span, reach: Span, isClosed: boolean): void {
    this.from = from;
    this.to = to;
    this.end = this.numbers.countUntil(reach.to);
    this.first = Math.min(this.end, firstIn(this.numbers, reach.from, isClosed));
    if (this.#all === null) return;
    const { histograms, times } = this.#all;
    this.histograms = histograms.slice(firstIn(times, reach.from, isClosed), times.countUntil(reach.to));
  }
}
