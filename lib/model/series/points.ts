import type { Histogram, SampleValue } from './histogram.ts';
import type { Sample } from './sample.ts';
import type { Ms } from '../time.ts';

/** A value at a point in time. */
export interface Point {
  readonly at: Ms;
  /** NaN if the point is a histogram. */
  readonly value: number;
  readonly histogram?: Histogram | undefined;
}

/** The number of ascending `instants` that aren't later than `at`. Continues from an earlier search. */
const countFrom = (instants: readonly number[], start: number, at: Ms): number => {
  let low = start > 0 && (instants[start - 1] ?? 0) <= at ? start : 0;
  // Most searches end at the next timestamp.
  if (low + 1 < instants.length && (instants[low + 1] ?? 0) > at)
    return (instants[low] ?? 0) <= at ? low + 1 : low;
  let high = low;
  for (let stride = 1; high < instants.length && (instants[high] ?? 0) <= at; stride *= 2) {
    low = high + 1;
    high += stride;
  }
  high = Math.min(high, instants.length);
  while (low < high) {
    const middle = (low + high) >> 1;
    if ((instants[middle] ?? 0) <= at) low = middle + 1;
    else high = middle;
  }
  return low;
};

const NO_HISTOGRAMS: ReadonlyMap<number, Histogram> = new Map();

/**
 * The points of one series in two columns, oldest first: 16 bytes each instead of about a hundred for an object.
 * Ascending lookups are fastest.
 */
export class PointColumns {
  readonly instants: number[];
  readonly values: number[];
  #histograms: Map<number, Histogram> | null;
  #first = 0;
  #end = 0;

  /**
   * This object takes ownership of the arguments.
   * @param instants timestamps
   * @param histograms the values that are histograms, by index
   */
  constructor(
    instants: number[] = [],
    values: number[] = [],
    histograms: Map<number, Histogram> | null = null,
  ) {
    this.instants = instants;
    this.values = values;
    this.#histograms = histograms;
  }

  get length(): number {
    return this.instants.length;
  }

  /** The points that are histograms, by index. */
  get histograms(): ReadonlyMap<number, Histogram> {
    return this.#histograms ?? NO_HISTOGRAMS;
  }

  push(at: Ms, value: SampleValue): void {
    if (typeof value === 'object') (this.#histograms ??= new Map()).set(this.instants.length, value);
    this.instants.push(at);
    this.values.push(typeof value === 'object' ? Number.NaN : value);
  }

  at(index: number): Point | undefined {
    const at = this.instants.at(index);
    const value = this.values.at(index);
    if (at === undefined || value === undefined) return undefined;
    const histogram = this.#histograms?.get(index < 0 ? this.length + index : index);
    return histogram === undefined ? { at, value } : { at, value, histogram };
  }

  *[Symbol.iterator](): Iterator<Point> {
    for (let i = 0; i < this.length; i += 1) {
      const point = this.at(i);
      if (point !== undefined) yield point;
    }
  }

  /** The number of points that aren't later than `at`. */
  countUntil(at: Ms): number {
    this.#end = countFrom(this.instants, this.#end, at);
    return this.#end;
  }

  /** The index of the first point after `at`. */
  firstAfter(at: Ms): number {
    this.#first = countFrom(this.instants, this.#first, at);
    return this.#first;
  }
}

/** The evaluation timestamps: `from`, `from + stepMs`, … Each step sees the newest sample that isn't later. */
export interface LookbackSteps {
  readonly from: Ms;
  readonly stepMs: Ms;
  /** Only with a single step: a series may be left out if this rejects its value there. A histogram counts as NaN. */
  readonly wants?: (value: number) => boolean;
}

/** The requested samples: those in `[from, to]`. With `steps`, samples that no step sees may be left out. */
export interface SampleSpan {
  readonly from: Ms;
  readonly to: Ms;
  readonly steps: LookbackSteps | null;
}

export const ALL_SAMPLES: SampleSpan = {
  from: Number.NEGATIVE_INFINITY,
  to: Number.POSITIVE_INFINITY,
  steps: null,
};

/** Whether each timestamp is later than the one before. */
export const areRising = (instants: readonly Ms[]): boolean => {
  for (let i = 1; i < instants.length; i += 1) if ((instants[i] ?? 0) <= (instants[i - 1] ?? 0)) return false;
  return true;
};

const NONE: ReadonlySet<number> = new Set();

/** Samples in columns: points, and which of them are stale markers. */
export class SampleColumns {
  readonly points: PointColumns;
  #stale: Set<number> | null = null;
  #rising: boolean;

  /** @param stale the indexes of the stale markers */
  constructor(
    points = new PointColumns(),
    stale: Set<number> | null = null,
    isRising = areRising(points.instants),
  ) {
    this.points = points;
    this.#stale = stale;
    this.#rising = isRising;
  }

  get length(): number {
    return this.points.length;
  }

  /** Whether timestamps are strictly ascending. */
  get isRising(): boolean {
    return this.#rising;
  }

  /** The indexes of the stale markers, in ascending order. */
  get stale(): ReadonlySet<number> {
    return this.#stale ?? NONE;
  }

  push(at: Ms, value: SampleValue, stale: boolean): void {
    const { instants } = this.points;
    this.#rising &&= instants.length === 0 || at > (instants[instants.length - 1] ?? 0);
    if (stale) (this.#stale ??= new Set()).add(instants.length);
    this.points.push(at, value);
  }

  /** Appends the samples from the index `first` on, before `end`. */
  append({ points, stale }: SampleColumns, first = 0, end = points.length): void {
    const { instants, values, histograms } = points;
    const isPlain = stale.size + histograms.size === 0;
    for (let i = first; i < end; i += 1)
      if (isPlain) this.push(instants[i] ?? 0, values[i] ?? 0, false);
      else this.push(instants[i] ?? 0, histograms.get(i) ?? values[i] ?? 0, stale.has(i));
  }

  *[Symbol.iterator](): Iterator<Sample> {
    let i = 0;
    for (const point of this.points) {
      yield { ...point, stale: this.stale.has(i) };
      i += 1;
    }
  }
}

export const columnsOf = (samples: Iterable<Sample>): SampleColumns => {
  const columns = new SampleColumns();
  for (const { at, value, stale, histogram } of samples) columns.push(at, histogram ?? value, stale);
  return columns;
};
