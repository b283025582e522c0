import type { Ms } from '#lib/model/time.ts';

/** Some verdicts need a report to be repeated, or to last. For this long after news, every reading counts. */
const UNSETTLED_MS: Ms = 15_000;
/** Without news, clusters are still evaluated this often, for their numbers and timeouts. Ok-to-stop relies on it. */
const REFRESH_MS: Ms = 2000;
/** So few are all evaluated in each full round. */
const FEW = 10;
/** Limits for one tick, so that heartbeats are read in time while a thousand clusters change at once. */
const MAX_CHANGED = 40;
const MAX_UNSETTLED = 10;
const TICKS_TO_REFRESH_ALL = 30;

/**
 * Decides which clusters are evaluated in a tick. Times are monotonic.
 * @param changed those with news, oldest first; whoever evaluates one removes it
 */
export const createSchedule = <Cluster extends object>(changed: Set<Cluster>) => {
  const newsAt = new WeakMap<Cluster, Ms>();
  const reread = new Set<Cluster>();
  /** Oldest first. */
  const evaluatedAt = new Map<Cluster, Ms>();
  /** Takes note of a reading that said nothing new. */
  const read = (cluster: Cluster, at: Ms): void => {
    if (at - (newsAt.get(cluster) ?? -Infinity) < UNSETTLED_MS) reread.add(cluster);
  };
  return {
    /** Something has happened in a cluster, or somebody waits for its next readings. */
    unsettle: (cluster: Cluster, at: Ms): void => void newsAt.set(cluster, at),
    read,
    /** @param isFull true once a second */
    due: (at: Ms, isFull = false): Set<Cluster> => {
      if (isFull) for (const cluster of evaluatedAt.keys()) read(cluster, at);
      const due = new Set([...changed.values().take(MAX_CHANGED), ...reread.values().take(MAX_UNSETTLED)]);
      const { size } = evaluatedAt;
      if (isFull && size <= FEW) for (const cluster of evaluatedAt.keys()) due.add(cluster);
      for (const [cluster, last] of evaluatedAt
        .entries()
        .take(Math.max(MAX_UNSETTLED, size / TICKS_TO_REFRESH_ALL))) {
        if (at - last < REFRESH_MS) break;
        due.add(cluster);
      }
      for (const cluster of due) {
        // One that can't be evaluated yet must not keep the others waiting.
        if (changed.delete(cluster)) changed.add(cluster);
        reread.delete(cluster);
        evaluatedAt.delete(cluster);
        evaluatedAt.set(cluster, at);
      }
      return due;
    },
    remove: (cluster: Cluster): void => {
      changed.delete(cluster);
      evaluatedAt.delete(cluster);
    },
  };
};

export type Schedule<Cluster extends object> = ReturnType<typeof createSchedule<Cluster>>;
