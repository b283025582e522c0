import type { Ms } from '../time.ts';

/** Rounded down, so that 100% means that nothing is left. */
export const usedPercent = ({ usedShare }: { readonly usedShare: number }): number =>
  Math.max(0, Math.floor(100 * usedShare + 1e-9));

/** A duration in one unit. Two would claim more than a forecast knows. */
export const roughSpan = (ms: Ms): Ms => {
  const unit = [86_400_000, 3_600_000, 60_000].find((each) => ms >= 1.5 * each) ?? 10_000;
  return Math.max(unit, Math.round(ms / unit) * unit);
};
