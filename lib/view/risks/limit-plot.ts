import type { Ms } from '#lib/model/time.ts';
import type { LimitDto } from '#lib/risks/api/schema.ts';

/** From 0 to 1: `x` to the right, and `y` upwards. */
export type Point = readonly [x: number, y: number];

/** The history of a limit and its forecast, in a unit square. */
export interface LimitPlot {
  readonly from: Ms;
  readonly to: Ms;
  /** The history, split where samples are missing. It ends at `now`. */
  readonly runs: readonly (readonly Point[])[];
  readonly now: Point;
  readonly limitY: number;
  /** Where the forecast ends, which is below the limit if that is far away; null: nothing grows. */
  readonly ahead: Point | null;
}

/** A forecast takes at most this many times the width of its history. */
const MAX_AHEAD = 3;
const MIN_SPAN_MS: Ms = 60_000;

/** @param at when the limit was read */
export const plotOf = (
  { history, used, allowed, forecast }: Pick<LimitDto, 'history' | 'used' | 'allowed' | 'forecast'>,
  at: Ms,
): LimitPlot => {
  const steps = history.filter(([time]) => time < at);
  const from = Math.min(steps[0]?.[0] ?? at, at - MIN_SPAN_MS);
  const leftMs = forecast === null ? 0 : Math.max(0, Date.parse(forecast.fullAt) - at);
  const to = at + Math.min(leftMs, MAX_AHEAD * (at - from));
  const top = Math.max(allowed, used, ...steps.map(([, level]) => level)) || 1;
  const pointOf = (time: Ms, level: number): Point => [(time - from) / (to - from), Math.max(0, level) / top];

  const stepMs = Math.min(...steps.map(([time], i) => time - (steps[i - 1]?.[0] ?? -Infinity)));
  const runs: Point[][] = [];
  let last = -Infinity;
  for (const [time, level] of [...steps, [at, used] as const]) {
    // Readings drift against the steps, so one step may get none.
    if (runs.length === 0 || time - last > 2 * stepMs) runs.push([]);
    runs.at(-1)?.push(pointOf(time, level));
    last = time;
  }
  return {
    from,
    to,
    runs,
    now: pointOf(at, used),
    limitY: allowed / top,
    ahead: leftMs === 0 ? null : pointOf(to, used + ((allowed - used) * (to - at)) / leftMs),
  };
};
