import type { Ms } from '#lib/model/time.ts';

/** A timestamp that seems older than this on arrival means that the browser's clock is ahead. */
const MAX_DELAY_MS = 5000;

let offsetMs = 0;
let lastRead = 0;
let setBackMs = 0;

/** The browser's clock without its steps back, after which old data would seem fresh. Sleep counts, unlike in `performance.now`. */
export const browserNow = (): Ms => {
  const now = Date.now();
  setBackMs += Math.max(0, lastRead - now);
  lastRead = now;
  return now + setBackMs;
};

/**
 * Sets the clock by a timestamp of the server's present. Delays only make timestamps seem older, so the one that
 * seems newest is the best.
 * @param receivedAt when it arrived, by `browserNow`
 */
export const syncClock = (at: string, receivedAt: Ms): void => {
  const seenMs = Date.parse(at) - receivedAt;
  if (seenMs > offsetMs || seenMs < offsetMs - MAX_DELAY_MS) offsetMs = seenMs;
};

/** Converts a time on the browser's clock to the server's. */
export const toServerTime = (at: Ms): Ms => at + offsetMs;

/** The present on the server's clock, which all data is stamped with. */
export const serverNow = (): Ms => toServerTime(browserNow());
