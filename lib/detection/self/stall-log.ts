import type { Ms } from '#lib/model/time.ts';

interface Span {
  readonly from: Ms;
  readonly to: Ms;
}

const KEPT_MS = 300_000;

/** Our own stalls on the monotonic clock: time in which no node could be heard. */
export const createStallLog = () => {
  /** Disjoint, oldest first. */
  const stalls: Span[] = [];
  return {
    /** Stalls may overlap and arrive in any order; overlaps count once. */
    add: (from: Ms, to: Ms): void => {
      if (to <= from) return;
      // A busy machine stalls at every tick, so only the end of the list is touched.
      const first = stalls.findLastIndex((stall) => stall.to < from) + 1;
      const joined = stalls.slice(first, stalls.findLastIndex((stall) => stall.from <= to) + 1);
      stalls.splice(first, joined.length, {
        from: Math.min(from, joined[0]?.from ?? from),
        to: Math.max(to, joined.at(-1)?.to ?? to),
      });
      while ((stalls[0]?.to ?? to) < to - KEPT_MS) stalls.shift();
    },
    /**
     * How long a node last heard at `last` has been silent, excluding our own stalls.
     * @param excusedSince stalls that ended before this time are not excluded
     */
    silence: (last: Ms, now: Ms, excusedSince: Ms = Number.NEGATIVE_INFINITY): Ms => {
      let heard = now - last;
      for (let i = stalls.length - 1; i >= 0; i -= 1) {
        const stall = stalls[i];
        if (stall === undefined || stall.to <= Math.max(last, excusedSince)) break;
        heard -= Math.max(0, Math.min(now, stall.to) - Math.max(last, stall.from));
      }
      return Math.max(0, heard);
    },
  };
};
