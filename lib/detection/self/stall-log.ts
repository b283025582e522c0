import type { Ms } from '#lib/model/time.ts';

interface Span {
  readonly from: Ms;
  readonly to: Ms;
}

const KEPT_MS = 300_000;

/** Our own stalls on the monotonic clock: time in which no node could be heard. */
export const createStallLog = () => {
  /** Disjoint, oldest first. */
  let stalls: readonly Span[] = [];
  return {
    /** Stalls may overlap and arrive in any order; overlaps count once. */
    add: (from: Ms, to: Ms): void => {
      if (to <= from) return;
      const isBefore = (stall: Span): boolean => stall.to < from;
      const isAfter = (stall: Span): boolean => stall.from > to;
      const joined = stalls.filter((stall) => !isBefore(stall) && !isAfter(stall));
      const union = {
        from: Math.min(from, ...joined.map((stall) => stall.from)),
        to: Math.max(to, ...joined.map((stall) => stall.to)),
      };
      stalls = [
        ...stalls.filter((stall) => isBefore(stall) && stall.to >= to - KEPT_MS),
        union,
        ...stalls.filter(isAfter),
      ];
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
