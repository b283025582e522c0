import type { Ms } from '../time.ts';

/** An outage of a check up to this length may be a deploy. One takes 15 s, and its end is noticed within two more. */
export const DEPLOY_MS: Ms = 18_000;
