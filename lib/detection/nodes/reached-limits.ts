import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';

import type { NodeRegistry } from './node-registry.ts';

/** The limits that would explain the failure of a node, as thread `data` last found them. */
export const createReachedLimits = (registry: Pick<NodeRegistry, 'groups' | 'changed'>) => {
  let byNode: ReadonlyMap<NodeId, ReachedLimit> = new Map();
  return {
    /** Replaces all previous ones. */
    take: (limits: readonly ReachedLimit[]): void => {
      const before = byNode;
      const ownLast = limits.toSorted((a, b) => Number(b.isCoincident ?? 0) - Number(a.isCoincident ?? 0));
      byNode = new Map(ownLast.map((limit) => [limit.node, limit]));
      const isChanged = ({ node }: { readonly node: NodeId }): boolean =>
        before.has(node) !== byNode.has(node);
      if (before.size + byNode.size > 0)
        for (const group of registry.groups.values())
          if (group.plan.members.some(isChanged)) registry.changed.add(group);
    },
    of: (node: NodeId): ReachedLimit | undefined => byNode.get(node),
  };
};
