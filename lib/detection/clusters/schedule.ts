import type { Ms } from '#lib/model/time.ts';

import { TICK_MS } from '../self/self-monitoring.ts';

/** Some verdicts need a report to be repeated, or to last. For this long after news, every reading counts. */
const UNSETTLED_MS: Ms = 15_000;
/** Without news, clusters are still evaluated this often, for their numbers and timeouts. */
const REFRESH_MS: Ms = 2000;
/** In a large fleet, that takes longer: so much for each cluster, up to a limit. */
const REFRESH_EACH_MS: Ms = 10;
const MAX_REFRESH_MS: Ms = 10_000;
/** How late an evaluation may be for its result to count as current. */
const LATE_MS: Ms = 500;
/** When a zone fails, the fast pace for all its clusters would overload the monitor. */
const MAX_FAST = 100;
/** So few are all evaluated in each full round. */
const FEW = 10;
/** Limits for one tick, so that a thousand clusters that change at once leave time for those that don't. */
const MAX_CHANGED = 15;
const MAX_UNSETTLED = 10;
/** Clusters that become due together are spread over this share of the time until their next turn. */
const SPREAD_SHARE = 0.75;

/**
 * How often the members of a cluster are asked. All but `fast` have the calm intervals.
 * - `healthy`: one member can also answer for the others.
 * - `delayed`: this monitor can't keep up, so it must not add to its load, and a late response is no news.
 */
export type Pace = 'fast' | 'calm' | 'healthy' | 'delayed';

/**
 * Decides which clusters are evaluated in a tick, and which are asked at the fast pace. Times are monotonic.
 * @param changed those with news, oldest first; whoever evaluates one removes it
 */
export const createSchedule = <Cluster extends object>(changed: Set<Cluster>) => {
  const newsAt = new WeakMap<Cluster, Ms>();
  /** The clusters at the fast pace, oldest first. */
  const troubleAt = new Map<Cluster, Ms>();
  const reread = new Set<Cluster>();
  /** Oldest first. */
  const evaluatedAt = new Map<Cluster, Ms>();
  const isUnsettled = (cluster: Cluster, at: Ms): boolean =>
    at - (newsAt.get(cluster) ?? -Infinity) < UNSETTLED_MS;
  /** Takes note of a reading that said nothing new. */
  const read = (cluster: Cluster, at: Ms): void => {
    if (isUnsettled(cluster, at)) reread.add(cluster);
  };
  const isCalm = (cluster: Cluster, at: Ms): boolean =>
    at - (troubleAt.get(cluster) ?? -Infinity) >= UNSETTLED_MS;
  const refreshMs = (): Ms =>
    Math.min(MAX_REFRESH_MS, Math.max(REFRESH_MS, REFRESH_EACH_MS * evaluatedAt.size));
  return {
    /** Whether an evaluation from some time ago still holds, because it is recent, or no news has arrived since. */
    holds: (cluster: Cluster, ageMs: Ms): boolean =>
      ageMs <= (changed.has(cluster) || reread.has(cluster) ? REFRESH_MS : refreshMs()) + LATE_MS,
    /** A member has said something new. */
    unsettle: (cluster: Cluster, at: Ms): void => void newsAt.set(cluster, at),
    /** Something has happened in a cluster, or somebody waits for its next readings. */
    hurry: (cluster: Cluster, at: Ms): void => {
      newsAt.set(cluster, at);
      for (const [other, last] of troubleAt) {
        if (at - last < UNSETTLED_MS) break;
        troubleAt.delete(other);
      }
      if (troubleAt.delete(cluster) || troubleAt.size < MAX_FAST) troubleAt.set(cluster, at);
    },
    /** Whether readings that say nothing new can wait for its next evaluation, because the fleet is large. */
    canWait: (cluster: Cluster, at: Ms): boolean => refreshMs() > REFRESH_MS && isCalm(cluster, at),
    /**
     * Lets news of a cluster wait unread for its evaluation, if so many others wait that newer readings will arrive first.
     * Right after other news, a changed counter would look like news too.
     * @returns whether it may wait
     */
    enqueue: (cluster: Cluster, at: Ms): boolean => {
      if (changed.size <= MAX_FAST || (isUnsettled(cluster, at) && !changed.has(cluster))) return false;
      changed.add(cluster);
      return true;
    },
    isCalm,
    read,
    /**
     * The most urgent first. Those that the caller doesn't get to remain due.
     * @param isFull true once a second
     */
    *due(at: Ms, isFull = false): Generator<Cluster, void> {
      if (isFull) for (const cluster of evaluatedAt.keys()) read(cluster, at);
      const due = new Set([...changed.values().take(MAX_CHANGED), ...reread.values().take(MAX_UNSETTLED)]);
      const { size } = evaluatedAt;
      if (isFull && size <= FEW) for (const cluster of evaluatedAt.keys()) due.add(cluster);
      const most = Math.max(MAX_UNSETTLED, (size * TICK_MS) / (SPREAD_SHARE * refreshMs()));
      for (const [cluster, last] of evaluatedAt.entries().take(most)) {
        if (at - last < refreshMs()) break;
        due.add(cluster);
      }
      for (const cluster of due) {
        // One that can't be evaluated yet must not keep the others waiting.
        if (changed.delete(cluster)) changed.add(cluster);
        reread.delete(cluster);
        evaluatedAt.delete(cluster);
        evaluatedAt.set(cluster, at);
        yield cluster;
      }
    },
    remove: (cluster: Cluster): void => {
      changed.delete(cluster);
      troubleAt.delete(cluster);
      evaluatedAt.delete(cluster);
    },
  };
};

export type Schedule<Cluster extends object> = ReturnType<typeof createSchedule<Cluster>>;
