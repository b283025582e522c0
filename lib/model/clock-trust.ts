import { DAY_MS } from './time.ts';
import type { Ms } from './time.ts';

/**
 * A wrong clock looks like a long stop, and would make all stored data look old. So after a gap, Quorate goes on counting
 * from the time that it last trusted, until the clock returns to that time or has kept its new one for long enough.
 */

/** A smaller difference is no gap. */
export const CLOCK_TOLERANCE_MS: Ms = 3_600_000;
/** A machine may well be off for a long weekend. */
const IMPLAUSIBLE_MS: Ms = 4 * DAY_MS;
/** Enough for time synchronization after a start, and for a person to read the warning. */
const TRUST_AFTER_MS = { plausible: 3_600_000, implausible: 7 * DAY_MS } as const;

export interface ClockTrust {
  /** The last time that was trusted, plus how long Quorate has run since. */
  readonly at: Ms;
  /** How far the clock is ahead of that; negative: behind. */
  readonly gapMs: Ms;
  /** How long Quorate has run with this gap. */
  readonly waitedMs: Ms;
}

export const trusting = (at: Ms): ClockTrust => ({ at, gapMs: 0, waitedMs: 0 });

/** Whether a person should hear of a gap. */
export const isImplausible = (gapMs: Ms): boolean => Math.abs(gapMs) > IMPLAUSIBLE_MS;

/** Compares the clock with the trusted time. @param ranMs since the last comparison, by the monotonic clock */
export const followClock = (before: ClockTrust, wall: Ms, ranMs: Ms): ClockTrust => {
  const at = before.at + ranMs;
  const gapMs = wall - at;
  const isNewGap = before.gapMs === 0 || isImplausible(gapMs - before.gapMs);
  const waitedMs = isNewGap ? 0 : before.waitedMs + ranMs;
  const hasWaited = waitedMs >= TRUST_AFTER_MS[isImplausible(gapMs) ? 'implausible' : 'plausible'];
  return hasWaited || Math.abs(gapMs) <= CLOCK_TOLERANCE_MS ? trusting(wall) : { at, gapMs, waitedMs };
};
