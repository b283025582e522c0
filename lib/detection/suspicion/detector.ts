import type { Ms } from '#lib/model/time.ts';

/** Accrual failure detector for one target (Hayashibara et al., SRDS 2004): rates how suspicious a silence is. */
export interface Detector {
  /** Adds the interval between two heartbeats. */
  learn(intervalMs: Ms): void;
  /**
   * Suspicion level of a silence: 0 means none; φ = 3 means that one heartbeat in 1,000 comes this late. Never
   * falls as the silence grows.
   */
  phi(silenceMs: Ms): number;
  /** How long after a heartbeat the next one is expected. */
  expectedMs(): Ms;
  /** Up to this silence, φ is 0. */
  unsuspectedMs(): Ms;
  /** The silence at which φ reaches a level. */
  timeToPhi(phi: number): Ms;
  describe(): {
    readonly samples: number;
    readonly meanMs: Ms | null;
    readonly stdDevMs: Ms | null;
    readonly intervals: readonly Ms[];
  };
}
