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
    return Array.from({ length: count - from }, (_, i) => {
      const step = from + i;
      const value = step < this.#end ? (this.#values?.[step % size] ?? 0) : 0;
      return {
        at: instants[step % size] ?? 0,
        value: step < this.#missingUntil || Number.isNaN(value) ? null : value,
      };
    });
  }

  /** The whole trace in so many parts, each with its largest value; null: it has none. */
  peaks(parts: number): (number | null)[] {
    const known = this.points();
    const missing = this.#steps.instants.length - known.length;
    const width = this.#steps.instants.length / parts;
    return Array.from({ length: parts }, (_, i) => {
      const from = Math.max(0, i * width - missing);
      const part = known.slice(from, Math.max(from, (i + 1) * width - missing));
      const found = part.flatMap((point) => point.value ?? []);
      return found.length === 0 ? null : Math.max(...found);
    });
  }
}
