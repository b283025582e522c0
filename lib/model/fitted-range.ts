import type { Ms } from './time.ts';

const MINUTE_MS: Ms = 60_000;
const FITTED_MS = [1, 2, 3, 5, 10, 15, 30, 60, 120, 180].map((minutes) => minutes * MINUTE_MS);
/** The range of charts once that much is recorded. */
export const USUAL_RANGE_MS: Ms = 360 * MINUTE_MS;
const PUSHED_MS = 15 * MINUTE_MS;

/**
 * The range of a chart for which none was chosen: six hours, or less if there is less history, so that the charts of
 * a new installation aren't nearly empty.
 * @param mayBeOlder whether its data may have been sent from before the installation
 */
export const fittedRange = (recordedMs: Ms, mayBeOlder: boolean): Ms =>
  FITTED_MS.find((each) => each >= Math.max(recordedMs, mayBeOlder ? PUSHED_MS : 0)) ?? USUAL_RANGE_MS;
