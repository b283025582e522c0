import { CLIENT_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Running } from './running.ts';

/**
 * First probes per turn. They take twenty times as long as later ones, so that more would delay those. The first probe of
 * a member's endpoint counts as two, since its response is also parsed.
 */
const MAX_FIRST = 100;
/** Probes of members per turn that are extra or need a new connection. When a zone fails, each of its members needs two. */
const MAX_COSTLY = 40;
/** Both limits are halved by a turn that comes this long after the one before, down to a quarter, and grow again in steps. */
const LATE_TURN_MS: Ms = 70;
const MIN_SHARE = 1 / 4;
const SHARE_STEP = 1 / 8;
/** After a successful reconnection, others are likely, as after the restart of a proxy. Waiting would make those members look unread. */
const RECONNECTED_MS: Ms = 1000;

/** Decides how many costly probes are sent in a turn, so that the usual ones stay on time on a slow machine. Times are monotonic. */
export const createAdmission = () => {
  /** The probes that wait and since when, in the order in which they are sent. Confirmations come first, since they lead to alerts. */
  const confirmations = new Map<Running, Ms>();
  const reconnections = new Map<Running, Ms>();
  const others = new Map<Running, Ms>();
  const queues = [confirmations, reconnections, others];
  let share = 1;
  let turnedAt: Ms = Infinity;
  let reconnectedAt: Ms = -Infinity;
  let first = 0;
  let costly = 0;

  const queueOf = ({ isClosed, refusedAt, liveness, spec }: Running, isFresh: boolean): Map<Running, Ms> => {
    if (refusedAt !== null) return isFresh && spec.endpoint === 'liveness' ? confirmations : others;
    return isClosed && liveness?.isClosed !== true ? reconnections : others;
  };

  return {
    /** Begins a turn. @returns the waiting probes to send now; send each before taking the next */
    *turn(at: Ms): Generator<Running, void> {
      share = at - turnedAt > LATE_TURN_MS ? Math.max(MIN_SHARE, share / 2) : Math.min(1, share + SHARE_STEP);
      [turnedAt, first, costly] = [at, 0, 0];
      for (const queue of queues)
        for (const entry of queue.keys()) {
          if (costly >= share * MAX_COSTLY) return;
          queue.delete(entry);
          yield entry;
        }
    },
    /** Whether some first probes may be sent now. */
    admitsFirst: (count: number): boolean => {
      if (first >= share * MAX_FIRST) return false;
      first += count;
      return true;
    },
    /** Whether a probe may be sent now. Otherwise, a later turn returns it. */
    admits: (entry: Running, isExtra: boolean, isFresh: boolean): boolean => {
      const { spec } = entry;
      const isProbablyDead = entry.isClosed && turnedAt - reconnectedAt > RECONNECTED_MS;
      const isCostly =
        spec.endpoint === CLIENT_ENDPOINT ||
        (spec.queue !== undefined && (isExtra || isFresh || isProbablyDead));
      if (isCostly && costly >= share * MAX_COSTLY) {
        entry.freshNext ||= isFresh;
        const queue = queueOf(entry, isFresh);
        if (!queue.has(entry)) queue.set(entry, turnedAt);
        return false;
      }
      if (isCostly) costly += 1;
      for (const queue of queues) if (queue.size > 0) queue.delete(entry);
      return true;
    },
    /** For how long the oldest probe has waited. */
    queuedMs: (at: Ms): Ms => Math.max(0, ...queues.map((queue) => at - (queue.values().next().value ?? at))),
    /** A probe has succeeded after its connection was closed. */
    noteReconnected: (at: Ms): void => {
      reconnectedAt = at;
    },
  };
};

export type Admission = ReturnType<typeof createAdmission>;
