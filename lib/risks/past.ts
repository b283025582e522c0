import type { Ms } from '#lib/model/time.ts';

import type { Bucket } from './history.ts';

/** One of the resolutions of a history, so that the paces of both can be compared. */
export const PAST_STEP_MS: Ms = 120_000;
/** A weekly job is in it three times. */
export const PAST_MS: Ms = 22 * 86_400_000;
const STEPS = PAST_MS / PAST_STEP_MS;

/** Three weeks of one limit in fine steps. It takes 127 kB, so it is only kept while a routine is learnt from it. */
export class Past {
  readonly #lows = new Float32Array(STEPS).fill(Infinity);
  readonly #highs = new Float32Array(STEPS).fill(-Infinity);
  readonly #first: number;

  constructor(now: Ms) {
    this.#first = Math.floor(now / PAST_STEP_MS) - STEPS + 1;
  }

  /** Samples may come in any order. */
  add(at: Ms, level: number): void {
    const i = Math.floor(at / PAST_STEP_MS) - this.#first;
    if (i < 0 || i >= STEPS) return;
    this.#lows[i] = Math.min(this.#lows[i] ?? level, level);
    this.#highs[i] = Math.max(this.#highs[i] ?? level, level);
  }

  /** Those that have samples, oldest first. */
  buckets(): Bucket[] {
    const found: Bucket[] = [];
    for (const [i, high] of this.#highs.entries())
      if (high > -Infinity)
        found.push({ at: (this.#first + i + 1) * PAST_STEP_MS, low: this.#lows[i] ?? high, high });
    return found;
  }
}
