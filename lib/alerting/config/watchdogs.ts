import { hash } from 'node:crypto';

import { z } from 'zod';

import type { AccessReader } from '#lib/config/access.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { timeZone } from '#lib/model/alerts/shift-schema.ts';
import type { KeyedWatchdog } from '#lib/model/alerts/watchdog.ts';

import {
  cronExpression,
  DEFAULT_GRACE_MS,
  MAX_SPAN_MS,
  MIN_SPAN_MS,
  watchdogLabels,
} from '../watchdogs/schedule.ts';

const TOKEN = /^[\w-]{16,200}$/;

const span = duration.refine((ms) => ms >= MIN_SPAN_MS && ms <= MAX_SPAN_MS, 'must be between 1s and 366d');

/** The entries of `watchdogs`. */
export const watchdogKeys = z.array(
  z.strictObject({
    name: z.string().min(1).max(200),
    token: z.string().optional(),
    token_file: z.string().min(1).optional(),
    period: span.optional(),
    cron: cronExpression.optional(),
    location: timeZone.default('UTC'),
    grace: span.default(DEFAULT_GRACE_MS),
    labels: watchdogLabels.default({}),
    paused: flag.default(false),
  }),
);

/** What is kept of the secret in a ping URL. */
export const tokenHashOf = (token: string): string => hash('sha256', token, 'base64url');

/** The watchdogs of the file. Problems are reported to `access`. */
export const watchdogsOf = (
  entries: z.output<typeof watchdogKeys>,
  access: AccessReader,
): KeyedWatchdog[] => {
  const tokens = new Set<string>();
  return entries.map((entry, index) => {
    const { name, period, cron, location, grace, labels, paused } = entry;
    const at = ['watchdogs', index];
    if ((period === undefined) === (cron === undefined))
      access.report(at, `watchdog ${name}: give either period or cron`);
    const token = access.text(entry, 'token', at) ?? '';
    if (!TOKEN.test(token))
      access.report(
        at,
        `watchdog ${name}: give a token or token_file with 16 to 200 letters, digits, - or _, such as the output of "openssl rand -hex 16"`,
      );
    else if (tokens.has(token))
      access.report(at, `watchdog ${name} has the token of another one; give it its own`);
    tokens.add(token);
    const schedule = cron === undefined ? { periodMs: period ?? MAX_SPAN_MS } : { cron, timeZone: location };
    return { name, schedule, graceMs: grace, labels, isPaused: paused, tokenHash: tokenHashOf(token) };
  });
};
