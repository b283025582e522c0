import type { Ms } from '#lib/model/time.ts';

/** A timestamp that seems older than this on arrival means that the browser's clock is ahead. */
const MAX_DELAY_MS = 5000;

let offsetMs = 0;

/**
 * Sets the clock by a timestamp of the server's present. Delays only make timestamps seem older, so the one that
 * seems newest is the best.
 * @param receivedAt when it arrived, by the browser's clock
 */
export const syncClock = (at: string, receivedAt: Ms): void => {
  const seenMs = Date.parse(at) - receivedAt;
  if (seenMs > offsetMs || seenMs < offsetMs - MAX_DELAY_MS) offsetMs = seenMs;
};

/** Converts a time on the browser's clock to the server's. */
export const toServerTime = (at: Ms): Ms => at + offsetMs;

/** The present on the server's clock, which all data is stamped with. */
export const serverNow = (): Ms => toServerTime(Date.now());
