import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { asHistogram } from '#lib/model/clusters/reading.ts';
import type { FieldValue, Histogram, Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

/** A member's performance, from its own metrics. Null: not available, or no events yet. */
export interface MemberPerformance {
  readonly fsyncP99Ms: number | null;
  readonly backendCommitP99Ms: number | null;
  readonly pending: number | null;
  /** Since monitoring started, across restarts of the member. */
  readonly proposalsFailed: number | null;
  readonly leaderChanges: number | null;
  readonly health: string | null;
}

/** The increase of a histogram. After a reset, the new values are the whole increase. */
export const growthOf = (before: Histogram | null, after: Histogram): Histogram =>
  before === null || before.count > after.count
    ? after
    : {
        sum: after.sum - before.sum,
        count: after.count - before.count,
        buckets: after.buckets.map(({ le, count }) => ({
          le,
          count: count - (before.buckets.find((bucket) => bucket.le === le)?.count ?? 0),
        })),
      };

/**
 * A quantile, interpolated linearly within its bucket as in Prometheus' `histogram_quantile`. Above the highest
 * finite bound, returns that bound.
 */
export const quantileOf = ({ count, buckets }: Histogram, q: number): number | null => {
  if (count <= 0) return null;
  const rank = q * count;
  const at = buckets.findIndex((bucket) => bucket.count >= rank);
  const bucket = buckets[at];
  if (bucket === undefined) return null;
  const low = buckets[at - 1] ?? { le: 0, count: 0 };
  if (bucket.le === Infinity) return at === 0 ? null : low.le; // without a finite bound, nothing is known
  const inside = bucket.count - low.count;
  return low.le + (inside <= 0 ? 0 : ((rank - low.count) / inside) * (bucket.le - low.le));
};

interface Kept {
  startedAt: Ms | null;
  readonly histograms: Map<string, { last: Histogram; grown: Histogram }>;
  readonly counters: Map<string, { last: number; total: number }>;
}

/** A clock correction can shift the reported start time by about a second without a restart. */
const START_MS = 1500;

/** Tracks how much counters and histograms increase between responses. */
export const createGrowth = () => {
  const members = new Map<NodeId, Kept>();

  const takeHistogram = (kept: Kept, name: string, value: Histogram): void => {
    const before = kept.histograms.get(name);
    const grown = growthOf(before?.last ?? null, value);
    // Without new events, the previous increase is still the best estimate.
    kept.histograms.set(name, { last: value, grown: grown.count > 0 ? grown : (before?.grown ?? grown) });
  };
  const takeCounter = (kept: Kept, name: string, value: FieldValue | undefined): void => {
    if (typeof value !== 'number') return;
    const before = kept.counters.get(name);
    const added = before === undefined ? 0 : value >= before.last ? value - before.last : value;
    kept.counters.set(name, { last: value, total: (before?.total ?? 0) + added });
  };
  /** A new process may reach the same values, so only its start time reveals the reset. */
  const beginAnew = (kept: Kept): void => {
    kept.histograms.clear();
    for (const [name, counter] of kept.counters) kept.counters.set(name, { ...counter, last: 0 });
  };
  const p99Ms = (kept: Kept, name: string): number | null => {
    const grown = kept.histograms.get(name)?.grown;
    const seconds = grown === undefined ? null : quantileOf(grown, 0.99);
    return seconds === null ? null : seconds * 1000;
  };

  const numberIn = (value: FieldValue | undefined): number | null =>
    typeof value === 'number' ? value : null;

  return {
    take: ({ node, fields }: Reading): void => {
      const kept = members.get(node) ?? { startedAt: null, histograms: new Map(), counters: new Map() };
      members.set(node, kept);
      const { startedAt } = fields;
      if (typeof startedAt === 'number') {
        if (kept.startedAt !== null && Math.abs(startedAt - kept.startedAt) >= START_MS) beginAnew(kept);
        kept.startedAt = startedAt;
      }
      for (const name of ['fsync', 'backendCommit'] as const) {
        const histogram = asHistogram(fields[name]);
        if (histogram !== null) takeHistogram(kept, name, histogram);
      }
      for (const name of ['proposalsFailed', 'leaderChanges'] as const) takeCounter(kept, name, fields[name]);
      if (Array.isArray(fields.peers))
        for (const peer of fields.peers)
          if (typeof peer === 'object' && 'rtts' in peer && peer.rtts !== null)
            takeHistogram(kept, `rtt ${peer.id}`, peer.rtts);
    },
    performance: (node: NodeId, known: Fields): MemberPerformance | null => {
      const kept = members.get(node);
      if (kept === undefined) return null;
      const found: MemberPerformance = {
        fsyncP99Ms: p99Ms(kept, 'fsync') ?? numberIn(known.fsyncP99Ms),
        backendCommitP99Ms: p99Ms(kept, 'backendCommit'),
        pending: numberIn(known.pending) ?? numberIn(known.outstanding),
        proposalsFailed: kept.counters.get('proposalsFailed')?.total ?? null,
        leaderChanges: kept.counters.get('leaderChanges')?.total ?? null,
        health: typeof known.health === 'string' ? known.health : null,
      };
      return Object.values(found).every((value) => value === null) ? null : found;
    },
    /** The mean of a member's latest round trips to a peer. */
    rttMs: (from: NodeId, peer: string): number | null => {
      const grown = members.get(from)?.histograms.get(`rtt ${peer}`)?.grown;
      return grown === undefined || grown.count === 0 ? null : (grown.sum / grown.count) * 1000;
    },
  };
};
