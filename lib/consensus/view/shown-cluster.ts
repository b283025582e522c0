import type { ClusterState, MemberStatus } from '#lib/events/projection.ts';

import type { ClusterSnapshot } from './view.ts';

/** Members without a quorum that we know are no voters, unless they say that they need a majority. */
const ofPeers = ({ cluster, writes: { rules, quorum } }: ClusterSnapshot): ClusterState => {
  const { shards, needsMajority } = rules;
  const hasVotes = shards !== null || needsMajority;
  const isLed = cluster.leader !== null;
  const membershipOf = ({ node, membership }: MemberStatus): MemberStatus['membership'] => {
    if (!hasVotes) return isLed ? membership : 'observer';
    return (shards?.some(({ writer }) => writer === node) ?? true) ? 'voter' : 'server';
  };
  return {
    ...cluster,
    protocol: isLed ? cluster.protocol : 'none',
    quorum: hasVotes ? quorum : null,
    members: cluster.members.map((member) => ({
      ...member,
      membership: membershipOf(member),
      agrees: isLed ? member.agrees : null,
    })),
  };
};

/** A cluster with the quorum that matters to its clients. */
export const shownCluster = (view: ClusterSnapshot): ClusterState => {
  if (!view.hasQuorum) return ofPeers(view);
  const {
    cluster,
    groups,
    leaderless,
    writes: { quorum },
  } = view;
  // Streams that have a leader go on without the meta group, so its loss doesn't stop all writes.
  const haveLeaders = groups?.unit === 'stream' && groups.belowMinIsr < groups.total;
  return haveLeaders && (quorum.margin.optimistic < 0 || leaderless)
    ? { ...cluster, quorum: { ...quorum, rule: 'metadata' } }
    : cluster;
};
