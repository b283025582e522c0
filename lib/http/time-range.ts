import type { Ms } from '#lib/model/time.ts';

import { AT, instant, parameter } from './query.ts';
import type { Parsed } from './query.ts';

const HOUR_MS = 3_600_000;

export const milliseconds = (description: string) =>
  parameter(description, (value, reject) => {
    const ms = Number(value);
    return value !== '' && ms >= 0 && Number.isFinite(ms)
      ? ms
      : reject(`"${value}" is not a number of milliseconds`);
  });

/** Parameters for a range of time that ends now, or at the page's time. */
export const RANGE = {
  ...AT,
  from: instant('from this instant; absent: `spanMs` before the end'),
  spanMs: milliseconds('how long the range is without `from`; absent: one hour'),
  to: instant('before this instant; absent: `at`, else now'),
};

export const rangeOf = ({ from, to, at, spanMs }: Parsed<typeof RANGE>): { from: Ms; to: Ms } => {
  const end = to ?? at ?? Date.now();
  return { from: from ?? Math.max(0, end - (spanMs ?? HOUR_MS)), to: end };
};
