import type { ConditionOf } from '#lib/model/clusters/node-condition.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

const FACTOR = 4;
/** No response is slow unless it takes this much longer than usual. */
export const MIN_SLOWER_MS: Ms = 250;
/** Responses must be slow without exception for this long, which pauses and lost packets don't cause. */
const LASTING_MS: Ms = 30_000;
const MIN_RUN = 5;
const CLEAR_MS: Ms = 60_000;
/** This many slow responses in a row keep the condition. */
const KEEPING_RUN = 3;
/** In responses. */
const MEMORY = 3600;
const MIN_SAMPLES = 5;
const RECENT_WEIGHT = 0.3;

const isMuchSlower = (ms: Ms, thanMs: Ms): boolean => ms > FACTOR * thanMs && ms > thanMs + MIN_SLOWER_MS;

/**
 * Tells whether a node responds much more slowly than it used to and than its peers do, or too late in any case.
 * Times are monotonic.
 */
export class Slowness {
  /** Null: it isn't slow. */
  condition: ConditionOf<'slow'> | null;
  /** The average of its last few responses. */
  recentMs: Ms = 0;
  readonly #etaMs: Ms;
  readonly #lateMs: Ms;
  #usualMs: Ms = 0;
  #samples = 0;
  #run = 0;
  #runFrom: Ms = 0;
  #slowAt: Ms;

  /** @param lateMs a longer response is slow, whatever is usual */
  constructor(etaMs: Ms, lateMs: Ms, restored: ConditionOf<'slow'> | null, now: Ms) {
    this.#etaMs = etaMs;
    this.#lateMs = lateMs;
    this.condition = restored;
    this.#slowAt = now;
    if (restored?.usualMs == null) return;
    this.#usualMs = restored.usualMs;
    this.#samples = MEMORY;
  }

  /** @param peersMs how long its peers take now; null: it has none that respond */
  responded(at: Ms, rttMs: Ms, peersMs: () => Ms | null): void {
    this.recentMs += RECENT_WEIGHT * (rttMs - this.recentMs);
    const isUnusual = this.#learn(rttMs);
    if (!isUnusual && rttMs <= this.#lateMs) {
      this.#run = 0;
      if (at - this.#slowAt >= Math.max(CLEAR_MS, MIN_RUN * this.#etaMs)) this.condition = null;
      return;
    }
    if (this.#run === 0) this.#runFrom = at;
    this.#run += 1;
    if (this.#run >= KEEPING_RUN) this.#slowAt = at;
    if (this.#run < MIN_RUN || at - this.#runFrom < LASTING_MS) return;
    const responseMs = Math.round(this.recentMs);
    const isNews =
      this.condition === null
        ? responseMs > this.#lateMs || isMuchSlower(responseMs, peersMs() ?? 0)
        : Math.abs(Math.log2(responseMs / this.condition.responseMs)) >= 1;
    if (isNews)
      this.condition = { kind: 'slow', responseMs, usualMs: isUnusual ? Math.ceil(this.#usualMs) : null };
  }

  /** @returns whether the response is much slower than usual */
  #learn(rttMs: Ms): boolean {
    const isUnusual = this.#samples >= MIN_SAMPLES && isMuchSlower(rttMs, this.#usualMs);
    // A lasting change becomes the usual within a day.
    if (isUnusual) this.#usualMs += (rttMs - this.#usualMs) * Math.min(0.01, this.#etaMs / (3 * DAY_MS));
    else if (this.#samples > 0 && this.#samples < MIN_SAMPLES) {
      // The first responses may come from a cold process.
      this.#samples += 1;
      this.#usualMs = Math.min(this.#usualMs, rttMs);
    } else {
      this.#samples = Math.min(MEMORY, this.#samples + 1);
      this.#usualMs += (rttMs - this.#usualMs) / this.#samples;
    }
    return isUnusual;
  }
}
