import type { Ms } from '#lib/model/time.ts';

interface Stall {
  readonly thread: string;
  readonly from: Ms;
  readonly to: Ms;
}

/**
 * Detects stalls of other threads from their counters. Times are monotonic. It reads no clock itself.
 * @param stallMs how long a counter must stand still to count as a stall
 */
export const createStallWatch = (stallMs: Ms) => {
  const seen = new Map<string, { count: number; at: Ms }>();
  return {
    /**
     * @param slackMs how much longer than usual a counter may stand still
     * @returns stalls that ended since the last evaluation
     */
    evaluate: (counts: Readonly<Record<string, number>>, at: Ms, slackMs: Ms = 0): Stall[] => {
      const ended: Stall[] = [];
      for (const [thread, count] of Object.entries(counts)) {
        const before = seen.get(thread);
        if (before === undefined || count !== before.count) {
          if (before !== undefined && at - before.at >= stallMs + slackMs)
            ended.push({ thread, from: before.at, to: at });
          seen.set(thread, { count, at });
        }
      }
      return ended;
    },
    /** Since when a thread has been stalled; null: it is running. */
    stalledSince: (thread: string, at: Ms, slackMs: Ms = 0): Ms | null => {
      const last = seen.get(thread);
      return last !== undefined && at - last.at >= stallMs + slackMs ? last.at : null;
    },
    /** Restarts the measurement: after our own stall, the old counts prove nothing about the others. */
    reset: (at: Ms): void => {
      for (const [thread, last] of seen) seen.set(thread, { ...last, at });
    },
  };
};
