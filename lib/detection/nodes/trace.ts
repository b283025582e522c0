import type { Ms } from '#lib/model/time.ts';

/** The times of the most recent points, which the traces of all nodes share. */
export class TraceSteps {
  /** How many there have been. */
  count = 0;
  readonly instants: Float64Array;

  /** @param size how many points are kept */
  constructor(size: number) {
    this.instants = new Float64Array(size);
  }

  /** Adds a point to every trace. Its value is 0 unless the trace sets another one. */
  add(at: Ms): void {
    this.instants[this.count % this.instants.length] = at;
    this.count += 1;
  }
}

/** The most recent points of a value that is mostly 0, and may be missing. */
export class Trace {
  readonly #steps: TraceSteps;
  /** A ring buffer. NaN: missing. Most nodes never need one: their values are missing at first, and then 0. */
  #values: Float64Array | null = null;
  /** All values before this step are missing. */
  #missingUntil: number;
  /** The first step of this trace, and the one after the last that was set. */
  readonly #first: number;
  #end: number;

  constructor(steps: TraceSteps) {
    this.#steps = steps;
    this.#missingUntil = steps.count;
    this.#first = steps.count;
    this.#end = steps.count;
  }

  /** Sets the value of the newest point. */
  set(value: number | null): void {
    const { count, instants } = this.#steps;
    if (value === null && this.#missingUntil >= count - 1) {
      this.#missingUntil = count;
      return;
    }
    this.#missingUntil = Math.min(this.#missingUntil, count - 1);
    if (this.#values === null && Object.is(value, 0)) return;
    this.#values ??= new Float64Array(instants.length);
    const size = this.#values.length;
    for (let step = Math.max(this.#end, count - size); step < count; step += 1) this.#values[step % size] = 0;
    this.#values[(count - 1) % size] = value ?? Number.NaN;
    this.#end = count;
  }

  /** Oldest first. */
  points(): { readonly at: Ms; readonly value: number | null }[] {
    const { count, instants } = this.#steps;
    const size = instants.length;
    const from = Math.max(this.#first, count - size);
    return Array.from({ length: count - from }, (_, i) => ({
      at: instants[(from + i) % size] ?? 0,
      value: this.#at(from + i),
    }));
  }

  /** The whole trace in so many parts, each with its largest value; null: it has none. */
  peaks(parts: number): (number | null)[] {
    const { count, instants } = this.#steps;
    const start = count - instants.length;
    const peaks: (number | null)[] = Array.from({ length: parts }, () => null);
    for (let step = Math.max(this.#first, start); step < count; step += 1) {
      const value = this.#at(step);
      const part = Math.floor(((step - start) * parts) / instants.length);
      if (value !== null) peaks[part] = Math.max(value, peaks[part] ?? value);
    }
    return peaks;
  }

  #at(step: number): number | null {
    const value = step < this.#end ? (this.#values?.[step % this.#values.length] ?? 0) : 0;
    return step < this.#missingUntil || Number.isNaN(value) ? null : value;
  }
}
