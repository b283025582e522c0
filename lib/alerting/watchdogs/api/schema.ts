import { z } from 'zod';

import { instant, NameSchema } from '#lib/http/schema.ts';
import { timeZone } from '#lib/model/alerts/shift-schema.ts';
import { WATCHDOG_STATES } from '#lib/model/alerts/watchdog.ts';

import { cronExpression, DEFAULT_GRACE_MS, MAX_SPAN_MS, MIN_SPAN_MS, watchdogLabels } from '../schedule.ts';

/** Schemas of `/api/watchdogs…`. */

const span = z.int().min(MIN_SPAN_MS, 'must be at least 1 s').max(MAX_SPAN_MS, 'must be at most 366 days');

/** A dead man's switch. It has either `periodMs` or `cron`. */
export const WatchdogDraftSchema = z.object({
  name: NameSchema,
  /** A ping is due this long after the previous one. */
  periodMs: span.nullable().default(null),
  /** A ping is due at these times in `timeZone`. */
  cron: cronExpression.nullable().default(null),
  timeZone: timeZone.default('UTC'),
  /** How late a ping may be, and how long a job may run after it reported its start. */
  graceMs: span.default(DEFAULT_GRACE_MS),
  /** Added to its series and alerts. */
  labels: watchdogLabels.default({}),
  isPaused: z.boolean().default(false),
});
export type WatchdogDraftDto = z.output<typeof WatchdogDraftSchema>;

export const WatchdogSchema = WatchdogDraftSchema.extend({
  id: z.string(),
  source: z.enum(['ui', 'file']),
  version: z.number(),
  state: z.enum(WATCHDOG_STATES),
  /** The last ping that ended a run. */
  last: z.object({ at: instant, ok: z.boolean(), exitCode: z.number().nullable() }).nullable(),
  /** The start of a run that hasn't ended. */
  startedAt: instant.nullable(),
  dueAt: instant,
  /** After this time, the ping is missed. */
  deadline: instant,
  /** When Quorate couldn't receive a ping that was due, and until when it waits for that ping. */
  outage: z.object({ from: instant, to: instant, graceUntil: instant }).nullable(),
});
export type WatchdogDto = z.output<typeof WatchdogSchema>;

/** The only response that has the ping URL. */
export const WatchdogWithUrlSchema = WatchdogSchema.extend({ pingUrl: z.string() });
export type WatchdogWithUrlDto = z.output<typeof WatchdogWithUrlSchema>;

export const WatchdogsSchema = z.object({ watchdogs: z.array(WatchdogSchema) });
