import { estimateOffset } from '#lib/traces/testdata/skewed-calls.ts';

/** The unit test uses lower ones. */
const FIRST_SEED = 100_000;
const CALLS = 200;

/**
 * Simulates pairs of nodes with 200 calls between them, and compares the estimated offset of their clocks with the true one.
 * @param returnFactor how much longer responses take than requests
 */
export const measureClocks = (pairs: number, returnFactor: number) => {
  const estimates = Array.from({ length: pairs }, (_, i) =>
    estimateOffset(FIRST_SEED + i, CALLS, returnFactor),
  );
  const errors = estimates.map(({ errorNs }) => errorNs).toSorted((a, b) => a - b);
  return {
    p95Us: (errors[Math.floor(pairs * 0.95)] ?? Infinity) / 1000,
    withinBound: estimates.filter(({ errorNs, statedNs }) => errorNs <= statedNs).length,
  };
};
