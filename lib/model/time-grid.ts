import type { Ms } from './time.ts';

const POINTS = 300;
const MIN_STEP_MS = 1000;

/** The times that a chart has values for: each step after `from`, and `to`. The last step may be shorter. */
export interface TimeGrid {
  readonly from: Ms;
  readonly to: Ms;
  readonly stepMs: Ms;
}

/** About 300 steps of whole seconds, at multiples of the step, so that points keep their places as time passes. */
export const timeGrid = (at: Ms, rangeMs: Ms): TimeGrid => {
  const stepMs = Math.max(MIN_STEP_MS, Math.ceil(rangeMs / POINTS / MIN_STEP_MS) * MIN_STEP_MS);
  const to = Math.floor(at / stepMs) * stepMs;
  return { from: to - Math.floor(rangeMs / stepMs) * stepMs, to, stepMs };
};

/** The index of the value that is nearest to a time. */
export const stepOf = ({ from, to, stepMs }: TimeGrid, at: Ms): number =>
  at >= to ? Math.ceil((at - from) / stepMs) : Math.round((at - from) / stepMs);

/** One value per step; null if there is none, or if it isn't finite. */
export const valuesOn = (
  grid: TimeGrid,
  points: Iterable<{ readonly at: Ms; readonly value: number }>,
): (number | null)[] => {
  const values: (number | null)[] = Array.from({ length: stepOf(grid, grid.to) + 1 }, () => null);
  for (const { at, value } of points) if (Number.isFinite(value)) values[stepOf(grid, at)] = value;
  return values;
};
