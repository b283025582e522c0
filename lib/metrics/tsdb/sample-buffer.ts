import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import { areRising, PointColumns, SampleColumns } from '#lib/model/series/points.ts';
import type { LookbackSteps, SampleSpan } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

/** The first step that isn't earlier than `at`. */
const stepStart = ({ from, stepMs }: LookbackSteps, at: Ms): Ms =>
  at <= from ? from : from + Math.ceil((at - from) / stepMs) * stepMs;

/** Collects the samples of one series after another in the same memory, so that their columns have the exact size. */
export class SampleBuffer {
  // With NaN, V8 stores doubles from the start, and all code that reads columns sees one kind of array.
  readonly #instants: number[] = [Number.NaN];
  readonly #values: number[] = [Number.NaN];
  #length = 0;
  #stale: Set<number> | null = null;
  #histograms: Map<number, Histogram> | null = null;

  get length(): number {
    return this.#length;
  }

  addNumber(at: Ms, value: number): void {
    const index = this.#length;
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
   */
  addNumbers(instants: readonly Ms[], values: Float64Array, { from, to, steps }: SampleSpan): void {
    let stepAt = Number.NEGATIVE_INFINITY;
    const seenBy = steps !== null && areRising(instants) ? steps : null;
    for (let i = 0; i < instants.length; i += 1) {
      const at = instants[i] ?? 0;
      if (at < from || at > to) continue;
      if (seenBy !== null && i + 1 < instants.length) {
        if (stepAt < at) stepAt = Math.min(to, stepStart(seenBy, at));
        if ((instants[i + 1] ?? 0) <= stepAt) continue;
      }
      this.addNumber(at, values[i] ?? 0);
    }
  }

  addColumns(samples: SampleColumns, { from, to }: SampleSpan): void {
    for (const { at, value, histogram, stale } of samples)
      if (at >= from && at <= to) this.add(at, histogram ?? value, stale);
  }

  /** Whether the samples are in order, and one of them is in `(from, to]`. */
  hasOrdered(from: Ms, to: Ms): boolean {
    let i = this.#length - 1;
    while (i >= 0 && (this.#instants[i] ?? 0) > to) i -= 1;
    return i >= 0 && (this.#instants[i] ?? 0) > from && areRising(this.#instants, this.#length);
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
