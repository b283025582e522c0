import { z } from 'zod';

import { DAY_MS } from '../time.ts';
import type { Ms } from '../time.ts';
import { duration } from '../yaml/duration-schema.ts';

/** Waits are added to the present, and must give a date. Prometheus and Alertmanager allow 292 years. */
export const MAX_WAIT_MS: Ms = 300 * 365 * DAY_MS;
export const WAIT_TOO_LONG = 'must be at most 300 years';

/** How long an alert or a message waits, in a request. */
export const waitMs = z.int().min(0).max(MAX_WAIT_MS, WAIT_TOO_LONG);

/** The same in the configuration file. */
export const wait = duration.refine((ms) => ms <= MAX_WAIT_MS, WAIT_TOO_LONG);
export const positiveWait = wait.refine((ms) => ms > 0, 'must be longer than 0');
