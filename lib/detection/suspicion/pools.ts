import type { Instant, Ms } from '#lib/model/time.ts';

import { createLatenessPool } from './lateness-pool.ts';
import type { LatenessPool } from './lateness-pool.ts';

const DECAY_MS = 3_600_000;

/** Lateness pools, one per cluster or job. They outlive the nodes and our restarts. */
export const createPools = () => {
  const pools = new Map<string, LatenessPool>();
  let restored: ReadonlyMap<string, string> = new Map();
  let decayedAt: Ms | null = null;
  return {
    /** Takes the pools that an earlier start saved. */
    restore: (saved: Readonly<Record<string, string>>): void => {
      restored = new Map(Object.entries(saved));
    },
    /** @param wall current wall clock */
    of: (name: string, wall: Ms): LatenessPool => {
      const pool = pools.get(name) ?? createLatenessPool(wall, restored.get(name) ?? null);
      pools.set(name, pool);
      return pool;
    },
    /** Lets old heartbeats count less, once an hour. */
    decayWhenDue: ({ mono, wall }: Instant): void => {
      decayedAt ??= mono;
      if (mono - decayedAt < DECAY_MS) return;
      decayedAt = mono;
      for (const pool of pools.values()) pool.decay(wall);
    },
    save: (): Readonly<Record<string, string>> =>
      Object.fromEntries([...pools].map(([name, pool]) => [name, pool.save()])),
  };
};

export type Pools = ReturnType<typeof createPools>;
