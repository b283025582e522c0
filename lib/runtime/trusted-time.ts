import { CLOCK_TOLERANCE_MS } from '#lib/model/clock-trust.ts';
import type { Ms } from '#lib/model/time.ts';

import { TRUSTED_TIME } from './shared-usage.ts';

/** Gives all threads the time that the data folder trusts: see `model/clock-trust.ts`. */

const NO_FOLDER = 0n;
const UNKNOWN = -1n;

/** @param at `unknown` until the stored data was read; null once the data folder is closed */
export const shareTrustedTime = (at: Ms | 'unknown' | null): void =>
  void Atomics.store(
    TRUSTED_TIME,
    0,
    at === null ? NO_FOLDER : at === 'unknown' ? UNKNOWN : BigInt(Math.ceil(at)),
  );

/** The present, for whatever is deleted by its age. It is the clock's time unless that has jumped ahead. */
export const retentionTime = (wall: Ms): Ms => {
  const trusted = Atomics.load(TRUSTED_TIME, 0);
  return trusted === NO_FOLDER || wall - CLOCK_TOLERANCE_MS <= trusted ? wall : Number(trusted);
};

/** Any timestamp after this one is from a clock that was wrong. */
export const latestPlausibleTime = (wall: Ms): Ms => {
  const trusted = Atomics.load(TRUSTED_TIME, 0);
  if (trusted === NO_FOLDER || trusted === UNKNOWN) return Infinity;
  return Math.max(wall, Number(trusted)) + CLOCK_TOLERANCE_MS;
};
