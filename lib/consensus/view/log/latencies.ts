import type { NodeId } from '#lib/model/clusters/node.ts';
import { asHistogram } from '#lib/model/clusters/reading.ts';
import type { Histogram, Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { growthOf, quantileOf } from './performance.ts';

/** A write needs two syncs in a row: the leader's and a follower's. */
const SLOW_MS = { syncMs: 250, requestMs: 500 } as const;
const LASTING_MS: Ms = 8000;
/** A member without writes has no latency to report. */
const HOLDS_MS: Ms = 30_000;

/** Whether a reading reports a high latency. */
export const isSlow = ({ syncMs, requestMs }: Reading['fields']): boolean =>
  Number(syncMs) >= SLOW_MS.syncMs || Number(requestMs) >= SLOW_MS.requestMs;

/** Follows which members keep reporting a high latency in one field. Times are monotonic. */
export const createLatencies = (field: keyof typeof SLOW_MS, staleMs: Readonly<Record<string, Ms>>) => {
  const holdsMs = Math.max(HOLDS_MS, ...Object.values(staleMs));
  const slow = new Map<NodeId, { readonly from: Ms; readonly to: Ms }>();
  return {
    take: ({ node, observedAt: at, fields: { [field]: ms } }: Reading): void => {
      if (typeof ms !== 'number') return;
      const before = slow.get(node);
      if (ms < SLOW_MS[field]) slow.delete(node);
      else
        slow.set(
          node,
          before !== undefined && at - before.to < holdsMs ? { ...before, to: at } : { from: at, to: at },
        );
    },
    slow: (now: Ms): NodeId[] =>
      [...slow]
        .flatMap(([node, { from, to }]) => (to - from >= LASTING_MS && now - to < holdsMs ? node : []))
        .sort(),
  };
};

/** A disk stalls if one sync in a hundred takes longer. Its mean may be low all the while. */
export const STALL_SECONDS = 0.5;
const STALLS = { windowMs: 300_000, stepMs: 30_000 } as const;

/** Follows whose disks have stalled in the last five minutes. Times are monotonic. */
export const createStalls = () => {
  const members = new Map<NodeId, { past: { at: Ms; syncs: Histogram }[]; stalledAt: Ms }>();
  return {
    /** @returns whether this one has */
    take: ({ node, observedAt: at, fields }: Reading): boolean => {
      const syncs = asHistogram(fields.fsync);
      if (syncs === null) return false;
      const past = (members.get(node)?.past ?? []).filter(
        (each) => at - each.at <= STALLS.windowMs + STALLS.stepMs && each.syncs.count <= syncs.count,
      );
      if (at - (past.at(-1)?.at ?? -Infinity) >= STALLS.stepMs) past.push({ at, syncs });
      const seconds = quantileOf(growthOf(past[0]?.syncs ?? syncs, syncs), 0.99) ?? 0;
      members.set(node, { past, stalledAt: seconds > STALL_SECONDS ? at : -Infinity });
      return seconds > STALL_SECONDS;
    },
    slow: (now: Ms): NodeId[] =>
      [...members].flatMap(([node, { stalledAt }]) => (now - stalledAt < STALLS.windowMs ? node : [])).sort(),
  };
};
