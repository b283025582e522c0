import { z } from 'zod';

import { isTimeZone } from '#lib/model/local-time.ts';

/** The name of a time zone. */
export const timeZone = z.string().refine(isTimeZone, {
  error: ({ input }) => `"${String(input)}" isn’t a time zone. Example: Europe/Berlin`,
});

/** A date and time without a time zone, as in `2026-01-05T09:00`. */
export const localTimestamp = z
  .string()
  .refine(
    (text) => /^\d{4}-\d\d-\d\dT\d\d:\d\d$/.test(text) && !Number.isNaN(Date.parse(`${text}Z`)),
    'isn’t a local time. Example: 2026-01-05T09:00',
  );
