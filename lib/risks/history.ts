import type { Ms } from '#lib/model/time.ts';

/** The lowest and the highest level in one step. */
export interface Bucket {
  /** The end of the step. */
  readonly at: Ms;
  readonly low: number;
  readonly high: number;
}

/** From the coarsest to the finest. */
export const STEPS_MS: readonly Ms[] = [10_800_000, 900_000, 120_000, 15_000];
export const FINEST_MS: Ms = Math.min(...STEPS_MS);
export const COARSEST_MS: Ms = Math.max(...STEPS_MS);
const BUCKETS = 64;
/** Eight days, so that it has a weekly cycle. */
export const HISTORY_MS: Ms = BUCKETS * COARSEST_MS;

/** The recent levels of one limit at several resolutions, in 2 kB. */
export class History {
  /** For each resolution, the low and the high of each bucket, oldest first. NaN: no sample. */
  readonly #levels = new Float32Array(STEPS_MS.length * BUCKETS * 2).fill(Number.NaN);
  /** For each resolution, the number of its newest step since 1970. */
  readonly #newest = STEPS_MS.map(() => 0);

  /** Samples may come in any order. */
  add(at: Ms, level: number): void {
    const levels = this.#levels;
    for (const [tier, stepMs] of STEPS_MS.entries()) {
      const [first, end] = [2 * BUCKETS * tier, 2 * BUCKETS * (tier + 1)];
      const ahead = Math.floor(at / stepMs) - (this.#newest[tier] ?? 0);
      if (ahead > 0) {
        const dropped = 2 * Math.min(ahead, BUCKETS);
        levels.copyWithin(first, first + dropped, end).fill(Number.NaN, end - dropped, end);
        this.#newest[tier] = Math.floor(at / stepMs);
      }
      const low = end - 2 + 2 * Math.min(0, ahead);
      if (low < first) continue;
      if (!((levels[low] ?? 0) <= level)) levels[low] = level;
      if (!((levels[low + 1] ?? 0) >= level)) levels[low + 1] = level;
    }
  }

  /** The buckets of one resolution that have samples, oldest first. The last one may not have ended. */
  buckets(stepMs: Ms): Bucket[] {
    const tier = STEPS_MS.indexOf(stepMs);
    const oldest = (this.#newest[tier] ?? 0) - BUCKETS + 1;
    const found: Bucket[] = [];
    for (let i = 0; i < BUCKETS; i += 1) {
      const low = this.#levels[2 * (BUCKETS * tier + i)] ?? Number.NaN;
      const high = this.#levels[2 * (BUCKETS * tier + i) + 1] ?? Number.NaN;
      if (!Number.isNaN(low)) found.push({ at: (oldest + i + 1) * stepMs, low, high });
    }
    return found;
  }

  /** Each time at the finest resolution that reaches back to it, oldest first. */
  merged(): (Bucket & { readonly stepMs: Ms })[] {
    const found: ReturnType<History['merged']> = [];
    for (const [tier, stepMs] of STEPS_MS.entries()) {
      const finerFrom = ((this.#newest[tier + 1] ?? Infinity) - BUCKETS + 1) * (STEPS_MS[tier + 1] ?? 1);
      const covered = found.at(-1)?.at ?? 0;
      for (const { at, low, high } of this.buckets(stepMs))
        if (at > covered && at - stepMs < finerFrom) found.push({ at, low, high, stepMs });
    }
    return found;
  }

  /** The lowest and the highest level at one resolution. Absent: the coarsest, which has seen every sample. */
  range(stepMs?: Ms): Pick<Bucket, 'low' | 'high'> {
    const first = stepMs === undefined ? 0 : 2 * BUCKETS * STEPS_MS.indexOf(stepMs);
    let [low, high] = [Infinity, -Infinity];
    for (let i = first; i < first + 2 * BUCKETS; i += 1) {
      const level = this.#levels[i] ?? Number.NaN;
      if (level < low) low = level;
      if (level > high) high = level;
    }
    return { low, high };
  }
}
