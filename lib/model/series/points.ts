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

/** The first step that isn't earlier than `at`. */
const stepStart = ({ from, stepMs }: LookbackSteps, at: Ms): Ms =>
  at <= from ? from : from + Math.ceil((at - from) / stepMs) * stepMs;

const NONE: ReadonlySet<number> = new Set();

/** Samples in columns: points, and which of them are stale markers. */
export class SampleColumns {
  readonly points: PointColumns;
  #stale: Set<number> | null = null;
  #rising = true;

  /** @param stale the indexes of the stale markers */
  constructor(points = new PointColumns(), stale: Set<number> | null = null) {
    this.points = points;
    this.#stale = stale;
    const { instants } = points;
    for (let i = 1; i < instants.length; i += 1) this.#rising &&= (instants[i] ?? 0) > (instants[i - 1] ?? 0);
  }

  get length(): number {
    return this.points.length;
  }

  /** Whether timestamps are strictly ascending. */
  get isRising(): boolean {
    return this.#rising;
  }

  /** The indexes of the stale markers. */
  get stale(): ReadonlySet<number> {
    return this.#stale ?? NONE;
  }

  push(at: Ms, value: SampleValue, stale: boolean): void {
    const { instants } = this.points;
    this.#rising &&= instants.length === 0 || at > (instants[instants.length - 1] ?? 0);
    if (stale) (this.#stale ??= new Set()).add(instants.length);
    this.points.push(at, value);
  }

  /**
   * Appends the requested samples of `others`. Skips a value if a later one hides it from every step. This is safe
   * even if runs are merged afterwards: each step then sees the same as in complete runs.
   */
  append(others: SampleColumns, span: SampleSpan): void {
    const { from, to } = span;
    const { instants, values } = others.points;
    const { histograms } = others.points;
    if (others.stale.size === 0 && histograms.size === 0 && others.isRising) {
      this.#appendRising(instants, values, span);
      return;
    }
    for (let i = 0; i < instants.length; i += 1) {
      const at = instants[i] ?? 0;
      if (at >= from && at <= to)
        this.push(at, histograms.get(i) ?? values[i] ?? Number.NaN, others.stale.has(i));
    }
  }

  /** Appends ascending samples without stale markers, so only the first one needs an order check. */
  #appendRising(instants: readonly Ms[], values: readonly number[], { from, to, steps }: SampleSpan): void {
    const own = this.points;
    let i = 0;
    while (i < instants.length && (instants[i] ?? 0) < from) i += 1;
    const first = instants[i];
    if (first !== undefined && first <= to)
      this.#rising &&= first > (own.instants[own.length - 1] ?? Number.NEGATIVE_INFINITY);
    let stepAt = Number.NEGATIVE_INFINITY;
    for (; i < instants.length; i += 1) {
      const at = instants[i] ?? 0;
      if (at > to) return;
      if (steps !== null) {
        if (stepAt < at) stepAt = stepStart(steps, at);
        const next = instants[i + 1] ?? Number.POSITIVE_INFINITY;
        if (next <= stepAt && next <= to) continue;
      }
      own.instants.push(at);
      own.values.push(values[i] ?? Number.NaN);
    }
  }

  *[Symbol.iterator](): Iterator<Sample> {
    let i = 0;
    for (const point of this.points) {
      yield { ...point, stale: this.stale.has(i) };
      i += 1;
    }
  }
}

/** Collects the samples of one series after another in the same memory, so that their columns have the exact size. */
export class SampleBuffer {
  readonly #instants: number[] = [];
  readonly #values: number[] = [];
  #length = 0;
  #stale: Set<number> | null = null;
  #histograms: Map<number, Histogram> | null = null;

  get length(): number {
    return this.#length;
  }

  push(at: Ms, value: SampleValue, stale: boolean): void {
    const index = this.#length;
    this.#length += 1;
    if (stale) (this.#stale ??= new Set()).add(index);
    if (typeof value === 'object') (this.#histograms ??= new Map()).set(index, value);
    this.#instants[index] = at;
    this.#values[index] = typeof value === 'object' ? Number.NaN : value;
  }

  /** Whether a test accepts the value of any sample. */
  some(accepts: (value: number) => boolean): boolean {
    for (let i = 0; i < this.#length; i += 1) if (accepts(this.#values[i] ?? Number.NaN)) return true;
    return false;
  }

  clear(): void {
    this.#length = 0;
    this.#stale = null;
    this.#histograms = null;
  }

  /** Ends a series. */
  take(): SampleColumns {
    const instants = this.#instants.slice(0, this.#length);
    const values = this.#values.slice(0, this.#length);
    const samples = new SampleColumns(new PointColumns(instants, values, this.#histograms), this.#stale);
    this.clear();
    return samples;
  }
}

export const columnsOf = (samples: Iterable<Sample>): SampleColumns => {
  const columns = new SampleColumns();
  for (const { at, value, stale, histogram } of samples) columns.push(at, histogram ?? value, stale);
  return columns;
};
