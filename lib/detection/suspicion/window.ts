import type { Ms } from '#lib/model/time.ts';

/** Thousands of windows are created at once, but get their first values over seconds. */
const EMPTY = new Float64Array();

/**
 * Mean and standard deviation of the last `size` heartbeat intervals. A ring buffer with Welford's update. Every
 * `size` updates, it recomputes the exact sums, because rounding errors add up. O(1) per value, amortized.
 */
export class IntervalWindow {
  count = 0;
  mean: Ms = 0;
  readonly #size: number;
  #ring = EMPTY;
  #next = 0;
  #m2 = 0;
  #sinceExact = 0;

  /** @param size how many intervals are kept */
  constructor(size: number) {
    this.#size = size;
  }

  push(x: Ms): void {
    const size = this.#size;
    const before = this.mean;
    if (this.count < size) {
      if (this.count === this.#ring.length) {
        const grown = new Float64Array(Math.min(size, Math.max(32, this.count * 2)));
        grown.set(this.#ring);
        this.#ring = grown;
      }
      this.count += 1;
      this.mean += (x - before) / this.count;
      this.#m2 += (x - before) * (x - this.mean);
    } else {
      const old = this.#ring[this.#next] ?? 0;
      this.mean += (x - old) / size;
      this.#m2 = Math.max(0, this.#m2 + (x - old) * (x - this.mean + old - before));
    }
    this.#ring[this.#next] = x;
    this.#next = (this.#next + 1) % size;
    this.#sinceExact += 1;
    if (this.#sinceExact >= size) this.#recompute();
  }

  /** Population standard deviation. */
  get stdDev(): Ms {
    return this.count === 0 ? 0 : Math.sqrt(this.#m2 / this.count);
  }

  /** What a detector has learned. The intervals are oldest first. */
  describe(): { samples: number; meanMs: Ms | null; stdDevMs: Ms | null; intervals: Ms[] } {
    const { count } = this;
    return {
      samples: count,
      meanMs: count === 0 ? null : this.mean,
      stdDevMs: count === 0 ? null : this.stdDev,
      intervals: [...this.#ring.subarray(this.#next, count), ...this.#ring.subarray(0, this.#next)],
    };
  }

  #recompute(): void {
    const ring = this.#ring;
    let sum = 0;
    for (let i = 0; i < this.count; i += 1) sum += ring[i] ?? 0;
    const mean = sum / this.count;
    let m2 = 0;
    for (let i = 0; i < this.count; i += 1) m2 += ((ring[i] ?? 0) - mean) ** 2;
    this.mean = mean;
    this.#m2 = m2;
    this.#sinceExact = 0;
  }
}
