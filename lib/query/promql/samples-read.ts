import type { Span, Window } from './window.ts';
import { samplesOfHistogram } from './work.ts';

/**
 * How many samples entered a window when it moved to a step.
 * @param end where its numbers ended before
 * @param reaches the time range of its samples at each step
 */
export const enteredSince = (window: Window, end: number, reaches: readonly Span[], step: number): number => {
  const numbers = window.end - Math.max(window.first, end);
  if (window.histograms.length === 0) return numbers;
  const before = reaches[step - 1]?.to ?? Number.NEGATIVE_INFINITY;
  return window.histograms.reduce(
    (sum, { at, histogram }) => (at > before ? sum + samplesOfHistogram(histogram) : sum),
    numbers,
  );
};
