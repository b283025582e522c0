import type { Ms } from '#lib/model/time.ts';

/** Some verdicts need a report to be repeated, or to last. For this long after news, every reading counts. */
const UNSETTLED_MS: Ms = 15_000;
/** How long a result holds while something may depend on the time alone. */
const RUNNING_MS: Ms = 1000;
/** Waits of an hour aren't followed to the second, but they end too. */
const LONGEST_MS: Ms = 60_000;
/** How late an evaluation may be for the last result to count as current. */
const LATE_MS: Ms = 1500;
/** For one tick. If a thousand clusters in trouble took all the time, the probes would be late, which is news in turn. */
const MAX_EXPIRED = 10;
/** When a zone fails, the fast pace for all its clusters would overload the monitor. */
const MAX_FAST = 100;

/**
 * How often the members of a cluster are asked. All but `fast` have the calm intervals.
 * - `healthy`: one member can also answer for the others.
 * - `delayed`: this monitor can't keep up, so it must not add to its load, and a late response is no news.
 */
export type Pace = 'fast' | 'calm' | 'healthy' | 'delayed';

interface Scheduled {
  /** Until when its last result holds without news. Readings postpone that. Null: the time alone may change it. */
  restsUntil(): Ms | null;
}

interface Timer {
  readonly evaluatedAt: Ms;
  isResting: boolean;
  dueAt: Ms;
}

/**
 * Decides when a cluster is evaluated: after a change, or when its last result expires. It also decides which are asked at
 * the fast pace. Times are monotonic.
 * @param changed those with news, oldest first
 */
export const createSchedule = <Cluster extends Scheduled>(changed: Set<Cluster>) => {
  const newsAt = new WeakMap<Cluster, Ms>();
  /** The clusters at the fast pace, oldest first. */
  const troubleAt = new Map<Cluster, Ms>();
  /** The oldest evaluation first. */
  const timers = new Map<Cluster, Timer>();
  const isUnsettled = (cluster: Cluster, at: Ms): boolean =>
    at - (newsAt.get(cluster) ?? -Infinity) < UNSETTLED_MS;
  const expire = (cluster: Cluster, at: Ms): void => {
    const timer = timers.get(cluster);
    if (timer === undefined) return;
    timer.isResting = false;
    timer.dueAt = Math.min(timer.dueAt, at);
  };
  const unsettle = (cluster: Cluster, at: Ms): void => {
    newsAt.set(cluster, at);
    expire(cluster, at);
  };
  const renew = (cluster: Cluster, timer: Timer, at: Ms): void => {
    const until = isUnsettled(cluster, at) ? null : cluster.restsUntil();
    timer.isResting = until !== null;
    timer.dueAt = until === null ? at + RUNNING_MS : Math.min(until, timer.evaluatedAt + LONGEST_MS);
  };
  /** As a follower does with its election timer, it only looks at what has arrived meanwhile when the time is up. */
  const isDue = (cluster: Cluster, timer: Timer, at: Ms): boolean => {
    if (at >= timer.dueAt && timer.isResting) renew(cluster, timer, at);
    return at >= timer.dueAt;
  };
  return {
    /** Its last result may no longer hold. */
    expire,
    /** A member has said something new, or somebody waits for its next readings. */
    unsettle,
    /** Something has happened in a cluster. */
    hurry: (cluster: Cluster, at: Ms): void => {
      unsettle(cluster, at);
      for (const [other, last] of troubleAt) {
        if (at - last < UNSETTLED_MS) break;
        troubleAt.delete(other);
      }
      if (troubleAt.delete(cluster) || troubleAt.size < MAX_FAST) troubleAt.set(cluster, at);
    },
    /** Takes note of a reading that said nothing new. */
    read: (cluster: Cluster, at: Ms): void => {
      if (isUnsettled(cluster, at)) expire(cluster, at);
    },
    isCalm: (cluster: Cluster, at: Ms): boolean => at - (troubleAt.get(cluster) ?? -Infinity) >= UNSETTLED_MS,
    /** Whether its last result is known to hold, so that only its numbers change. */
    isResting: (cluster: Cluster, at: Ms): boolean => {
      const timer = timers.get(cluster);
      return timer !== undefined && !changed.has(cluster) && !isDue(cluster, timer, at) && timer.isResting;
    },
    /** Whether its last result holds, or did until a moment ago. */
    isCurrent: (cluster: Cluster, at: Ms): boolean => {
      const timer = timers.get(cluster);
      return timer !== undefined && (!isDue(cluster, timer, at) || at - timer.dueAt <= LATE_MS);
    },
    /** The most urgent first. They remain due until they are `evaluated`. */
    due: (at: Ms): Cluster[] => {
      const [due, most] = [[...changed], changed.size + MAX_EXPIRED];
      for (const cluster of due) expire(cluster, at);
      timers.forEach((timer, cluster) => {
        if (due.length < most && isDue(cluster, timer, at) && !changed.has(cluster)) due.push(cluster);
      });
      return due;
    },
    evaluated: (cluster: Cluster, at: Ms): void => {
      if (changed.delete(cluster)) newsAt.set(cluster, at);
      const timer = { evaluatedAt: at, isResting: false, dueAt: at };
      renew(cluster, timer, at);
      timers.delete(cluster);
      timers.set(cluster, timer);
    },
    remove: (cluster: Cluster): void => {
      changed.delete(cluster);
      troubleAt.delete(cluster);
      timers.delete(cluster);
    },
  };
};

export type Schedule<Cluster extends Scheduled> = ReturnType<typeof createSchedule<Cluster>>;
