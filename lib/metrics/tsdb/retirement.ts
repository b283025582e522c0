import type { Ms } from '#lib/model/time.ts';

import type { RefSet } from './ref-set.ts';
import type { SeriesIndex, SeriesInfo } from './series-index.ts';

/** A rule may be evaluated only once an hour, and shouldn't create a new series each time. */
const IDLE_MS = 3_600_000;
const TESTS_BETWEEN_RESTS = 5000;

/** Finds the series that can be forgotten. */
export class Retirement {
  readonly #index: SeriesIndex;
  readonly #isInUse: (info: SeriesInfo) => boolean;
  readonly #retired = new Set<number>();
  /** When series without a clock were first found to have nothing in memory. */
  readonly #idleSince = new Map<number, Ms>();

  /** @param isInUse whether a series has samples in memory, or may still get some from its target */
  constructor(index: SeriesIndex, isInUse: (info: SeriesInfo) => boolean) {
    this.#index = index;
    this.#isInUse = isInUse;
  }

  /** @param sealed the series that had samples until now */
  *retire(at: Ms, sealed: Pick<RefSet, 'has'>): Iterable<readonly number[]> {
    if (this.#retired.size > 0) yield [...this.#retired]; // the disk didn't record them last time
    let tested = 0;
    let ended: number[] = [];
    for (const info of this.#index.all()) {
      if (
        (this.#retired.size === 0 || !this.#retired.has(info.ref)) &&
        this.#hasEnded(info, at, sealed.has(info.ref))
      ) {
        this.#index.retire(info);
        this.#retired.add(info.ref);
        ended.push(info.ref);
      }
      if ((tested += 1) % TESTS_BETWEEN_RESTS !== 0) continue;
      yield ended;
      ended = [];
    }
    yield ended;
  }

  forget(refs: readonly number[]): void {
    this.#index.delete(refs);
    for (const ref of refs) {
      this.#retired.delete(ref);
      this.#idleSince.delete(ref);
    }
  }

  #hasEnded(info: SeriesInfo, at: Ms, wasSealed: boolean): boolean {
    if (this.#isInUse(info)) {
      if (info.clock === null) this.#idleSince.delete(info.ref);
      return false;
    }
    if (info.clock !== null || this.#index.abandoned.has(info.ref)) return true;
    const before = wasSealed ? undefined : this.#idleSince.get(info.ref);
    const since = Math.min(before ?? at, at); // the clock may have been set back
    this.#idleSince.set(info.ref, since);
    return at - since >= IDLE_MS;
  }
}
