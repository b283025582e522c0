import type { Instant, Ms } from '#lib/model/time.ts';

import { GapLog } from './gap-log.ts';
import { createLatenessPool } from './lateness-pool.ts';
import type { LatenessPool } from './lateness-pool.ts';

const DECAY_MS = 3_600_000;
const ADVANCE_MS = 5000;
/** A job that was removed by mistake shouldn't have to learn again for weeks. */
const MAX_REMOVED = 20;

/** What the heartbeats of one cluster or job have shown. */
export interface Pool {
  readonly lateness: LatenessPool;
  /** Only the heartbeats that were late while their host accepted no connection. */
  readonly unreachable: LatenessPool;
  readonly gaps: GapLog;
}

/** The pools of all clusters and jobs. They outlive the nodes and our restarts. */
export const createPools = () => {
  const pools = new Map<string, Pool>();
  /** Oldest first. */
  let removed = new Set<string>();
  let restored: ReadonlyMap<string, string> = new Map();
  let decayedAt: Ms | null = null;
  let advancedAt: Ms | null = null;
  return {
    /** Takes the pools that an earlier start saved. */
    restore: (saved: Readonly<Record<string, string>>): void => {
      restored = new Map(Object.entries(saved));
    },
    /** @param wall current wall clock */
    of: (name: string, wall: Ms): Pool => {
      const pool = pools.get(name) ?? {
        lateness: createLatenessPool(wall, restored.get(name)),
        unreachable: createLatenessPool(wall, restored.get(`unreachable ${name}`)),
        gaps: new GapLog(wall, restored.get(`gaps ${name}`)),
      };
      pools.set(name, pool);
      return pool;
    },
    /** Frees the pools of all other clusters and jobs, except for the few that were removed last. */
    keep: (names: ReadonlySet<string>): void => {
      const unused = [...removed.union(pools).difference(names)];
      removed = new Set(unused.splice(-MAX_REMOVED));
      for (const name of unused) pools.delete(name);
    },
    /** Counts the time for which each job was monitored, and lets old heartbeats count less. Call it often. */
    advance: ({ mono, wall }: Instant, monitored: Pick<ReadonlySet<string>, 'has'>): void => {
      decayedAt ??= mono;
      advancedAt ??= mono;
      if (mono - advancedAt < ADVANCE_MS) return;
      // A longer step means that this monitor was suspended.
      const spanMs = Math.round(Math.min(mono - advancedAt, 2 * ADVANCE_MS));
      advancedAt = mono;
      for (const [name, { gaps }] of pools) if (monitored.has(name)) gaps.advance(wall, spanMs);
      if (mono - decayedAt < DECAY_MS) return;
      decayedAt = mono;
      for (const { lateness, unreachable } of pools.values()) {
        lateness.decay(wall);
        unreachable.decay(wall);
      }
    },
    save: (): Readonly<Record<string, string>> => {
      const saved: Record<string, string> = {};
      for (const [name, { lateness, unreachable, gaps }] of pools) {
        saved[name] = lateness.save();
        saved[`gaps ${name}`] = gaps.save();
        if (unreachable.count() > 0) saved[`unreachable ${name}`] = unreachable.save();
      }
      return saved;
    },
  };
};

export type Pools = ReturnType<typeof createPools>;
