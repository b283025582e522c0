import { z } from 'zod';

import { parseDuration } from '../time.ts';

/** A Prometheus duration, converted to milliseconds. */
export const duration = z.union([z.string(), z.number()]).transform((value, context) => {
  const ms = parseDuration(String(value));
  if (ms !== null) return ms;
  context.addIssue({
    code: 'custom',
    message: `isn’t a valid duration: ${String(value)}. Examples: 15s, 1m30s, 500ms`,
  });
  return z.NEVER;
});
export const positive = duration.refine((ms) => ms > 0, { message: 'must be longer than 0' });
