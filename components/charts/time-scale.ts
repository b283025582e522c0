import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { zoneOffsetMs } from '#lib/view/format/time.ts';

const SECOND = 1000;
const MINUTE = 60 * SECOND;
const HOUR = 60 * MINUTE;
const STEPS: readonly Ms[] = [
  5 * SECOND,
  15 * SECOND,
  30 * SECOND,
  MINUTE,
  2 * MINUTE,
  5 * MINUTE,
  10 * MINUTE,
  15 * MINUTE,
  30 * MINUTE,
  HOUR,
  2 * HOUR,
  4 * HOUR,
  6 * HOUR,
  12 * HOUR,
  ...[1, 2, 7, 14, 30, 61, 122, 183, 365].map((days) => days * DAY_MS),
];
const TICK_WIDTH = 96;

export interface TimeScale {
  readonly from: Ms;
  readonly to: Ms;
  readonly left: number;
  readonly right: number;
  /** The x position of a time, clamped to the plot. */
  x(at: Ms): number;
  /** The time at an x position. */
  at(x: number): Ms;
  /** The interval between its ticks. */
  readonly stepMs: Ms;
}

/** Maps a time range to a range of x positions. */
export const timeScale = (from: Ms, to: Ms, left: number, right: number): TimeScale => {
  const perPixel = (to - from) / Math.max(1, right - left);
  const stepMs = STEPS.find((step) => step / perPixel >= TICK_WIDTH) ?? 1461 * DAY_MS;
  return {
    from,
    to,
    left,
    right,
    x: (at) => left + (Math.min(to, Math.max(from, at)) - from) / perPixel,
    at: (x) => from + (Math.min(right, Math.max(left, x)) - left) * perPixel,
    stepMs,
  };
};

/** The round times of a scale. @param timeZone absent: the browser's */
export const ticksOf = ({ from, to, stepMs }: TimeScale, timeZone?: string): Ms[] => {
  const offset = zoneOffsetMs(to, timeZone);
  const ticks: Ms[] = [];
  for (let at = Math.ceil((from + offset) / stepMs) * stepMs - offset; at <= to; at += stepMs) ticks.push(at);
  return ticks;
};
