import type { Ms } from '../time.ts';

/** Nothing shows whether lost data was restored, so a loss is reported for this long. */
export const LOSS_REPORTED_MS: Ms = 900_000;
