import { NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';

/** Eight buckets per octave: a quantile is at most 4.5% off. */
const SCHEMA = 3;
const PER_OCTAVE = 2 ** SCHEMA;
const ZERO_THRESHOLD = 2 ** -128;
/** Classic buckets, in half octaves from half a millisecond to a minute. */
const CLASSIC = Array.from({ length: 35 }, (_, i) => (i - 22) / 2);

/** Counts durations in exponential buckets. */
export class DurationHistogram {
  #count = 0;
  #sum = 0;
  #zeros = 0;
  readonly #buckets = new Map<number, number>();

  /** @param weight how many requests it stands for */
  add(durationNs: number, weight: number): void {
    const seconds = durationNs / 1e9;
    this.#count += weight;
    this.#sum += seconds * weight;
    if (seconds <= ZERO_THRESHOLD) this.#zeros += weight;
    else {
      const index = Math.ceil(Math.log2(seconds) * PER_OCTAVE);
      this.#buckets.set(index, (this.#buckets.get(index) ?? 0) + weight);
    }
  }
  native(): Histogram {
    const buckets = [...this.#buckets].toSorted(([a], [b]) => a - b);
    return {
      schema: SCHEMA,
      count: this.#count,
      sum: this.#sum,
      zeroThreshold: ZERO_THRESHOLD,
      zeroCount: this.#zeros,
      positive: { indexes: buckets.map(([index]) => index), counts: buckets.map(([, count]) => count) },
      negative: NO_BUCKETS,
      bounds: null,
      isGauge: false,
    };
  }
  /** The same as a classic histogram: how many took at most so many seconds. */
  classic(): (readonly [le: string, count: number])[] {
    const upTo = CLASSIC.map((octave): readonly [string, number] => {
      let count = this.#zeros;
      for (const [index, here] of this.#buckets) if (index <= octave * PER_OCTAVE) count += here;
      return [String(2 ** octave), count];
    });
    return [...upTo, ['+Inf', this.#count]];
  }
}
