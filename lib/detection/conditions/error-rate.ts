import type { ConditionOf } from '#lib/model/clusters/node-condition.ts';
import type { Ms } from '#lib/model/time.ts';

/** In checks. */
const WINDOW = 60;
/** If 2% of all checks fail at random, a window has this many about once in 20 million checks. */
const MIN_FAILED = 10;
/** One or two runs of failures are short outages, not a rate. */
const MIN_RUNS = 3;
/** With long intervals, fewer good checks than a window end the condition, if they span this time. */
const CLEAN_MS: Ms = 300_000;
const CLEAN_CHECKS = 20;
/** Smaller changes of the share aren't reported, since each is an event. */
const REPORTED_STEP = 0.15;
/** A run of failures that is less likely than this by chance is an outage. */
const BY_CHANCE = 1e-5;

/** Tells whether a share of a node's checks fail. Times are monotonic. */
export class ErrorRate {
  /** Null: too few fail. */
  condition: ConditionOf<'errors'> | null;
  #checks = 0;
  /** The numbers of the failed checks in the window, without the current run. */
  #failed: readonly number[] = [];
  /** Failures since the last success. They count once it is known that they were no outage. */
  #run = 0;
  #error = '';
  #failedAt: Ms;
  #clean = 0;

  /** @param restored the condition before our restart, which lasts until checks have shown its end */
  constructor(restored: ConditionOf<'errors'> | null, now: Ms) {
    this.condition = restored;
    this.#failedAt = now;
  }

  failed(at: Ms, error: string): void {
    this.#run = Math.min(WINDOW, this.#run + 1);
    this.#error = error;
    this.#failedAt = at;
    this.#clean = 0;
  }

  /**
   * @param wasOutage whether the node was down since its last success
   * @param wasRepeated whether its failures were one check and its repeats
   */
  succeeded(at: Ms, wasOutage: boolean, wasRepeated: boolean): void {
    if (wasRepeated) this.#run = Math.min(1, this.#run);
    if (this.#run > 0 && !wasOutage) this.#endRun();
    this.#run = 0;
    this.#checks += 1;
    this.#clean += 1;
    if (this.#clean >= WINDOW || (this.#clean >= CLEAN_CHECKS && at - this.#failedAt >= CLEAN_MS)) {
      this.condition = null;
      if (this.#failed.length > 0) this.#failed = [];
    }
  }

  /** Whether the current failures in a row could be chance, by the share that failed before them. */
  isRunLikely(): boolean {
    return this.condition !== null || this.#share() ** Math.max(1, this.#run) > BY_CHANCE;
  }

  /** Of the checks since the first failure in the window. */
  #share(): number {
    return this.#failed.length / (this.#checks + 1 - (this.#failed[0] ?? 0));
  }

  #endRun(): void {
    const run = Array.from({ length: this.#run }, (_, i) => this.#checks + i);
    this.#checks += this.#run;
    const failed = [...this.#failed, ...run].filter((check) => check >= this.#checks - WINDOW);
    this.#failed = failed;
    const runs = failed.filter((check, i) => check - 1 !== failed[i - 1]).length;
    if (runs < MIN_RUNS || (this.condition === null && failed.length < MIN_FAILED)) return;
    const share = Math.round(this.#share() * 20) / 20;
    if (this.condition === null || Math.abs(share - this.condition.share) >= REPORTED_STEP)
      this.condition = { kind: 'errors', share, error: this.#error };
  }
}
