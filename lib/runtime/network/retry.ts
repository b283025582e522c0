import type { Ms } from '#lib/model/time.ts';

/** Exponential back-off: the wait doubles with each failure in a row. */
interface BackOff {
  readonly minMs: Ms;
  readonly maxMs: Ms;
}

/**
 * How long a sender waits before its next attempt.
 * @param failures in a row, at least 1
 * @param requestedMs what the server asked for; it counts if it is longer, even beyond the maximum
 * @param jitter from 0 to 1; shortens the back-off by up to half
 */
export const retryDelayMs = (
  { minMs, maxMs }: BackOff,
  failures: number,
  { requestedMs = 0, jitter = 0 }: { readonly requestedMs?: Ms; readonly jitter?: number },
): Ms => Math.max(requestedMs, Math.round(Math.min(maxMs, minMs * 2 ** (failures - 1)) * (1 - jitter / 2)));

/** `Retry-After`, as a number of seconds or a date (RFC 9110, section 10.2.3). 0: none. */
export const retryAfterMs = (header: string | string[] | undefined, now: Ms): Ms => {
  if (typeof header !== 'string') return 0;
  const ms = /^\d{1,9}$/.test(header) ? Number(header) * 1000 : Date.parse(header) - now;
  return Number.isFinite(ms) ? Math.max(0, ms) : 0;
};
