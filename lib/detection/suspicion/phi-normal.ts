import type { Ms } from '#lib/model/time.ts';

import type { Detector } from './detector.ts';
import { phiOfY, yOfPhi } from './normal-tail.ts';
import { IntervalWindow } from './window.ts';

export interface PhiNormalOptions {
  readonly window?: number;
  readonly minStdDevMs?: Ms;
  /** Acceptable pause, added to the mean. */
  readonly pauseMs?: Ms;
}

/** The defaults of common implementations: φ 8, σ of at least 100 ms, 3 s of acceptable pause. */
export const PHI_NORMAL_LIMIT = 8;

/** Accrual detector with a normal distribution (Hayashibara et al., SRDS 2004, equation 4), in log space. */
export const createPhiNormal = (etaMs: Ms, options: PhiNormalOptions = {}): Detector => {
  const { window: size = 1000, minStdDevMs = 100, pauseMs = 3000 } = options;
  const window = new IntervalWindow(size);
  const expectedMs = (): Ms => (window.count === 0 ? etaMs : window.mean);
  const mean = (): Ms => expectedMs() + pauseMs;
  const sigma = (): Ms =>
    Math.max(window.count === 0 ? etaMs / 4 : window.stdDev, minStdDevMs, Number.MIN_VALUE);
  return {
    learn: (intervalMs) => window.push(intervalMs),
    phi: (silenceMs) => (silenceMs > 0 ? Math.max(0, phiOfY((silenceMs - mean()) / sigma())) : 0),
    expectedMs,
    unsuspectedMs: () => 0,
    timeToPhi: (phi) => mean() + yOfPhi(phi) * sigma(),
    describe: () => window.describe(),
  };
};
