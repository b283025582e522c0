import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import { PointColumns, SampleColumns } from '#lib/model/series/points.ts';
import type { LookbackSteps, SampleSpan } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import { countBelow } from './binary-search.ts';

/** The first step that isn't earlier than `at`. */
const stepStart = ({ from, stepMs }: LookbackSteps, at: Ms): Ms =>
  at <= from ? from : from + Math.ceil((at - from) / stepMs) * stepMs;

/** Collects the samples of one series after another in the same memory, so that their columns have the exact size. */
export class SampleBuffer {
  // With NaN, V8 stores doubles from the start, and all code that reads columns sees one kind of array.
  readonly #instants: number[] = [Number.NaN];
  readonly #values: number[] = [Number.NaN];
  #length = 0;
  #isRising = true;
  #stale: Set<number> | null = null;
  #histograms: Map<number, Histogram> | null = null;

  get length(): number {
    return this.#length;
  }

  addNumber(at: Ms, value: number): void {
    const index = this.#length;
    this.#follow(at);
    this.#instants[index] = at;
    this.#values[index] = value;
    this.#length = index + 1;
  }

  add(at: Ms, value: SampleValue, stale: boolean): void {
    if (stale) (this.#stale ??= new Set()).add(this.#length);
    if (typeof value === 'object') (this.#histograms ??= new Map()).set(this.#length, value);
    this.addNumber(at, typeof value === 'object' ? Number.NaN : value);
  }

  /**
   * Adds the numbers in a span, except those that the next one hides from every step. Each step still sees the same,
   * even if runs are merged afterwards.
   * @param instants strictly ascending
   * @param end how many of them aren't later than the span, and have a number
   */
  addNumbers(
    instants: readonly Ms[],
    values: Float64Array,
    end: number,
    { from, to, steps }: SampleSpan,
  ): void {
    const ownInstants = this.#instants;
    const ownValues = this.#values;
    let length = this.#length;
    const first = countBelow(instants, from);
    if (first < end) this.#follow(instants[first] ?? 0);
    for (let i = first; i < end; i += 1) {
      if (steps !== null) {
        const stepAt = stepStart(steps, instants[i] ?? 0);
        if (stepAt >= to) i = end - 1;
        while (i + 1 < end && (instants[i + 1] ?? 0) <= stepAt) i += 1;
      }
      ownInstants[length] = instants[i] ?? 0;
      ownValues[length++] = values[i] ?? 0;
    }
    this.#length = length;
  }

  addColumns(samples: SampleColumns, { from, to }: SampleSpan): void {
    for (const { at, value, histogram, stale } of samples)
      if (at >= from && at <= to) this.add(at, histogram ?? value, stale);
  }

  /** Whether the samples are in order, and one of them is in `(from, to]`. */
  hasOrdered(from: Ms, to: Ms): boolean {
    let i = this.#length - 1;
    while (i >= 0 && (this.#instants[i] ?? 0) > to) i -= 1;
    return i >= 0 && (this.#instants[i] ?? 0) > from && this.#isRising;
  }

  /** Whether a test accepts the value of any sample. */
  some(accepts: (value: number) => boolean): boolean {
    for (let i = 0; i < this.#length; i += 1) if (accepts(this.#values[i] ?? Number.NaN)) return true;
    return false;
  }

  clear(): void {
    this.#length = 0;
    this.#isRising = true;
    this.#stale = null;
    this.#histograms = null;
  }

  /** Ends a series. */
  take(): SampleColumns {
    const instants = this.#instants.slice(0, this.#length);
    const values = this.#values.slice(0, this.#length);
    const samples = new SampleColumns(
      new PointColumns(instants, values, this.#histograms),
      this.#stale,
      this.#isRising,
    );
    this.clear();
    return samples;
  }

  #follow(at: Ms): void {
    if (this.#length > 0 && at <= (this.#instants[this.#length - 1] ?? 0)) this.#isRising = false;
  }
}
