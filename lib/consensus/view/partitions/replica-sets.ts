import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Writes } from '../quorum/group-quorum.ts';

/** The replicas in sync that some partitions share. A write waits for all of them, and only a controller can drop one. */
interface ReplicaSet {
  readonly ids: readonly string[];
  /** Null: unknown. */
  readonly needed: number | null;
}

/** What is left of all sets without some members. */
interface Loss {
  /** How many more replicas the weakest set can lose. */
  readonly spare: number;
  /** How many sets accept no writes until a controller acts. */
  readonly blocked: number;
}

/** What the replicas in sync say about writes. */
export interface Replicas {
  /** Whether a report is due, so that nothing shows that the partitions work. */
  readonly isUnread: boolean;
  /** Members that are down or restarting, but were in sync at the last report. */
  readonly awaited: readonly NodeId[];
  /** Which partitions accept no writes until a controller acts; null: unknown. */
  readonly blocked: 'none' | 'some' | 'all' | null;
  /** The log directories that have failed. */
  readonly offline?: readonly { readonly node: NodeId; readonly directory: string }[];
}

const MAX_LOSSES = 100;
/** A controller drops a replica at most this long after its restart: an election, and a session timeout of 9 s. */
const DROPPED_MS: Ms = 15_000;

const reportOf = (texts: readonly string[]) => {
  const sets = texts.map((text): ReplicaSet => {
    const [needed, ...ids] = text.split(' ');
    return { ids, needed: needed === '?' ? null : Number(needed) };
  });
  // There may be thousands of sets, and members rarely change their state.
  const losses = new Map<string, Loss>();
  const lossOf = (gone: readonly string[]): Loss =>
    sets.reduce<Loss>(
      ({ spare, blocked }, { ids, needed }) => {
        const left = ids.filter((id) => !gone.includes(id)).length;
        const own = left - (needed ?? 1);
        return { spare: Math.min(spare, own), blocked: blocked + Number(own < 0 || left < ids.length) };
      },
      { spare: Infinity, blocked: 0 },
    );
  return {
    texts,
    ids: [...new Set(sets.flatMap(({ ids }) => ids))],
    isAssumed: sets.some(({ needed }) => needed === null),
    without: (gone: readonly string[]): Loss => {
      const loss = losses.get(gone.join()) ?? lossOf(gone);
      if (losses.size >= MAX_LOSSES) losses.clear();
      losses.set(gone.join(), loss);
      return loss;
    },
  };
};

/**
 * Follows the field `replicaSets`, and lowers the margin of the controllers to what the partitions leave.
 * @param monitored other replicas count as up while they are in sync
 * @param currentMs how long a report holds
 * @param areReported whether the system has the field
 */
export const createReplicaSets = (
  resolve: (id: string) => NodeId,
  monitored: ReadonlySet<NodeId>,
  currentMs: Ms,
  areReported: boolean,
) => {
  let report: ReturnType<typeof reportOf> | null = null;
  let reportedAt: Ms = -Infinity;
  let offline: readonly string[] = [];
  /** When members were last down, until a report reflects that. */
  const downAt = new Map<NodeId, Ms>();
  return {
    take: ({ fields: { replicaSets, offlineLogs }, observedAt }: Reading): void => {
      if (replicaSets === undefined) return;
      reportedAt = observedAt;
      offline = isStrings(offlineLogs) ? offlineLogs : [];
      if (replicaSets !== report?.texts)
        report = isStrings(replicaSets) && replicaSets.length > 0 ? reportOf(replicaSets) : null;
      const inSync = new Set(report?.ids.map(resolve));
      for (const [node, at] of downAt)
        if (!inSync.has(node) || observedAt - at >= DROPPED_MS) downAt.delete(node);
    },
    limit: (writes: Writes, stateOf: (node: NodeId) => NodeState, now: Ms): Writes => {
      const { quorum, rules } = writes;
      for (const node of monitored)
        if (stateOf(node) === 'down' && (report?.ids.some((id) => resolve(id) === node) ?? true))
          downAt.set(node, now);
      const hasNone = !areReported || (report === null && reportedAt > -Infinity);
      if (report === null || now - reportedAt > currentMs)
        return {
          ...writes,
          rules: { ...rules, assumes: rules.assumes ?? 'partitions' },
          replicas: { isUnread: !hasNone, awaited: [], blocked: null },
        };
      const { ids, texts, isAssumed, without } = report;
      const where = (isGone: (node: NodeId) => boolean): string[] =>
        ids.filter((id) => monitored.has(resolve(id)) && isGone(resolve(id)));
      const down = where((node) => stateOf(node) === 'down');
      const { spare, blocked } = without(down);
      const atWorst = without(
        where((node) => downAt.has(node) || !['up', 'recovering'].includes(stateOf(node))),
      );
      const { optimistic, pessimistic } = quorum.margin;
      return {
        ...writes,
        rules: isAssumed ? { ...rules, assumes: 'insync' } : rules,
        limit: optimistic > 0 && spare <= 0 ? 'partition' : writes.limit,
        quorum: {
          ...quorum,
          margin: {
            optimistic: Math.min(optimistic, Math.max(0, spare)),
            pessimistic: Math.min(pessimistic, Math.max(0, atWorst.spare)),
          },
        },
        replicas: {
          isUnread: false,
          offline: offline.map((text) => {
            const [id = '', ...words] = text.split(' ');
            return { node: resolve(id), directory: words.join(' ') };
          }),
          awaited: where((node) => downAt.has(node)).map(resolve),
          blocked: blocked === 0 ? 'none' : blocked < texts.length ? 'some' : 'all',
        },
      };
    },
  };
};
