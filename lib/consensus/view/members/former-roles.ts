import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterState, ClusterStatus, MemberStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

import { takesWrites } from '../leader/primary.ts';

type FormerRole = NonNullable<MemberStatus['formerRole']>;

const roleOf = ({ role }: Pick<MemberStatus, 'role'>): FormerRole =>
  role === 'leader' ? 'primary' : 'replica';

/**
 * Remembers what each member was when it last reported, because that is how it comes back.
 * @param restored the status before this monitor restarted
 */
export const createFormerRoles = (restored: ClusterStatus | null) => {
  const roles = new Map<NodeId, FormerRole | undefined>(
    restored?.members.map((each) => [each.node, each.role === 'unknown' ? each.formerRole : roleOf(each)]),
  );
  /** @param isStandby whether the whole cluster replicates from another, so that its leader is a replica too */
  return (
    cluster: ClusterState,
    fresh: readonly Pick<Statement, 'role' | 'states'>[],
    isStandby: boolean,
  ): ClusterState => {
    if (cluster.quorum === null || !QUORUM[cluster.quorum.rule].mayReturnWritable) return cluster;
    const isLed = !isStandby && fresh.some((each) => each.role === 'leader' && takesWrites(each));
    const members = cluster.members.map((member) => {
      const { node, role } = member;
      if (role !== 'unknown') roles.set(node, isStandby ? 'replica' : roleOf(member));
      else if (isLed && roles.get(node) === 'primary') roles.set(node, 'replaced');
      const formerRole = role === 'unknown' ? roles.get(node) : undefined;
      return formerRole === undefined ? member : { ...member, formerRole };
    });
    return { ...cluster, members };
  };
};

export type FormerRoles = ReturnType<typeof createFormerRoles>;
