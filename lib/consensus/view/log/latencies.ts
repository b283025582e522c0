import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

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
