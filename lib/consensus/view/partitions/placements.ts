import type { NodeId } from '#lib/model/clusters/node.ts';
import type { GroupSeen } from '#lib/model/clusters/reading.ts';

/** Partitions, queues or streams that have the same replicas, in the same state. */
export interface Placement {
  readonly groups: readonly string[];
  readonly replicas: readonly NodeId[];
  readonly inSync: readonly NodeId[];
  /** How many must be in sync to accept writes; null: unknown. */
  readonly needed: number | null;
}

/** With the system's own ids for its members, and without exempt groups. Null unless all groups name their replicas. */
export const placementsOf = (groups: readonly GroupSeen[]): Placement[] | null => {
  if (groups.some(({ replicaIds }) => replicaIds === undefined)) return null;
  const nodesOf = (ids = ''): NodeId[] => (ids === '' ? [] : ids.split(' '));
  const alike = Map.groupBy(
    groups.filter(({ isExempt }) => isExempt !== true),
    (group) => `${group.minInSync}/${group.replicaIds}/${group.inSyncIds}`,
  );
  return Array.from(alike.values(), (some) => ({
    groups: some.map(({ id }) => id),
    replicas: nodesOf(some[0]?.replicaIds),
    inSync: nodesOf(some[0]?.inSyncIds),
    needed: some[0]?.minInSync ?? null,
  }));
};
