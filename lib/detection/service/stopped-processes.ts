import { CLIENT_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import type { Running } from './running.ts';

/** While a process is gone, its other endpoints are tried only this often. Its liveness probe notices when it is back. */
const STOPPED_MS: Ms = 5000;
/** Each probe of a stopped member needs a new connection. With more of them than this, all are tried less often. */
const MANY = 200;
const MAX_SLOWER = 5;

/** Saves probes of processes that refuse connections. */
export const createStoppedProcesses = (clock: Clock) => {
  /** The liveness probes of such members. */
  const members = new Set<Running>();
  let prunedAt: Ms = -Infinity;
  const slower = (now: Ms): number => {
    if (members.size > MANY && now - prunedAt >= STOPPED_MS) {
      prunedAt = now;
      for (const each of members) if (each.isRemoved) members.delete(each);
    }
    return Math.min(MAX_SLOWER, Math.max(1, Math.ceil(members.size / MANY)));
  };
  return {
    note: (entry: Running, { outcome, monoAt }: ProbeAnswer): void => {
      const { endpoint, queue } = entry.spec;
      const wasRefused = entry.refusedAt !== null;
      const isRefused = outcome === 'refused' || (endpoint === CLIENT_ENDPOINT && outcome === 'unreachable');
      entry.refusedAt = isRefused ? monoAt : null;
      if (isRefused === wasRefused || queue?.slot !== 'heartbeat') return;
      if (isRefused) members.add(entry);
      else members.delete(entry);
    },
    /** @param isFresh whether the probe is to confirm a failure */
    mustWait: (entry: Running, isFresh: boolean): boolean => {
      const { refusedAt, liveness, spec } = entry;
      if (refusedAt === null) return false;
      const now = clock.mono();
      const factor = slower(now);
      if (members.has(entry))
        return !isFresh && factor > 1 && now - refusedAt < (factor - 0.5) * (spec.calmMs ?? spec.intervalMs);
      if (spec.endpoint === CLIENT_ENDPOINT && factor === 1) return false;
      return liveness?.refusedAt != null && now - refusedAt < factor * STOPPED_MS;
    },
  };
};
