import { isRoutine } from '#lib/model/clusters/member-state.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import type { ClusterSnapshot } from '../view.ts';

const isResting = ({ state }: StateSeen): boolean => state?.serves !== true || !state.advances;

/**
 * Whether a member only votes for a while, as during its backup, so that its lag and its failed requests are no fault. That
 * holds only if another member would still serve after as many failures as the votes allow.
 */
export const isSetAside = (
  { outlook: { statedBy }, writes, leader }: ClusterSnapshot,
  node: NodeId,
): boolean => {
  const own = statedBy.get(node)?.states ?? [];
  if (node === leader.node || !own.some(isResting) || !own.every(isRoutine)) return false;
  const serving = [...statedBy.values()].filter(({ states = [] }) => !states.some(isResting));
  return serving.length > Math.max(0, writes.quorum.margin.optimistic);
};
