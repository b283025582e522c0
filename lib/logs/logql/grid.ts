import type { Ms } from '#lib/model/time.ts';

import { LogqlError } from './error.ts';

const MAX_POINTS = 11_000;

/** The instants at which a metric query is evaluated. */
export interface Grid {
  readonly from: Ms;
  readonly stepMs: Ms;
  readonly count: number;
}

/** @throws LogqlError if it would have too many instants, or ends before it starts */
export const gridOf = (from: Ms, to: Ms, stepMs: Ms): Grid => {
  if (to < from) throw new LogqlError('the end of a query must not be before its start');
  const count = Math.floor((to - from) / stepMs) + 1;
  if (!(stepMs > 0 && count <= MAX_POINTS))
    throw new LogqlError(`a query may have at most ${MAX_POINTS} points per series; use a longer step`);
  return { from, stepMs, count };
};
