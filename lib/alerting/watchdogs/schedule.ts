import { Cron } from 'croner';
import { z } from 'zod';

import { isLabelName } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { WatchdogSchedule } from '#lib/model/alerts/watchdog.ts';

/** The limits of periods and grace times. */
export const MIN_SPAN_MS: Ms = 1000;
export const MAX_SPAN_MS: Ms = 366 * 86_400_000;
export const DEFAULT_GRACE_MS: Ms = 300_000;

/** A job whose clock is ahead may ping this long before its time. */
const SKEW_MS: Ms = 5000;

/** Five fields, as in crontab(5). Without a callback, the library starts no timer. */
const nextRun = (cron: string, timezone: string, after: Ms): Ms | null => {
  const [, , day = '', , weekday = ''] = cron.trim().split(/\s+/);
  // In Vixie cron, either day field may match only if neither starts with an asterisk.
  const domAndDow = day.startsWith('*') || weekday.startsWith('*');
  const runs = new Cron(cron, { timezone, mode: '5-part', sloppyRanges: true, domAndDow });
  return runs.nextRun(new Date(after))?.getTime() ?? null;
};

const isCron = (text: string): boolean => {
  try {
    return !text.includes(':') && nextRun(text, 'UTC', 0) !== null; // the library takes a date for a single run
  } catch {
    return false;
  }
};

/** A cron expression that has times. */
export const cronExpression = z
  .string()
  .max(200)
  .refine(isCron, {
    error: ({ input }) =>
      `"${String(input)}" isn’t a cron expression of five fields, or it never runs. Example: 30 2 * * *`,
  });

/** Set by the series and the rules of watchdogs. */
const RESERVED = /^(?:watchdog|state|severity|alertname|__.*)$/;

/** The labels that users give a watchdog. */
export const watchdogLabels = z
  .record(z.string(), z.string().min(1).max(200))
  .superRefine((labels, context) => {
    const names = Object.keys(labels);
    const wrong = names.find((name) => !isLabelName(name) || name.length > 200 || RESERVED.test(name));
    if (wrong !== undefined)
      context.addIssue({
        code: 'custom',
        message: `the label name "${wrong}" is invalid or reserved; rename it`,
      });
    if (names.length > 20) context.addIssue({ code: 'custom', message: 'more than 20 labels; remove some' });
  });

/** When the next ping is due after one at this time. */
export const dueAfter = (schedule: WatchdogSchedule, at: Ms): Ms =>
  'periodMs' in schedule
    ? at + schedule.periodMs
    : (nextRun(schedule.cron, schedule.timeZone, at + SKEW_MS) ?? at + MAX_SPAN_MS);
