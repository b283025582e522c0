import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterState } from '#lib/events/projection.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';

import type { Checked } from '../clients/check-log.ts';

/** The ids of another group may not have been resolved to nodes. */
const isCalled = ({ node, memberId }: Statement, name: string | null): boolean =>
  name !== null && (name === node || name === memberId);

/** Whether a majority of the voters that a leader itself lists follows it, so that it can commit. */
const hasOwnQuorum = (leader: Statement, all: readonly Statement[]): boolean => {
  const voters = leader.voters ?? [];
  const backers = all.filter(
    (each) =>
      each.groupId === leader.groupId &&
      voters.some((voter) => isCalled(each, voter)) &&
      (each === leader || (each.role !== 'leader' && isCalled(leader, each.leader))),
  );
  return backers.length >= majorityOf(voters.length);
};

/**
 * The members that lead a cluster of their own beside `leader`. A deposed leader isn't one: it has no quorum. If a
 * leader lists no voters, as when its new cluster doesn't know our login, only another group id shows that.
 * @param own current statements of the group
 * @param foreign those with another group id
 * @param isElected whether leaders need a majority of the voters that they list
 */
export const rivalsOf = (
  leader: NodeId | null,
  own: readonly Statement[],
  foreign: readonly Statement[],
  isElected: boolean,
): NodeId[] => {
  if (leader === null) return [];
  const all = [...own, ...foreign];
  return all
    .filter(({ node, role }) => role === 'leader' && node !== leader)
    .filter((each) => (isElected && each.voters !== null ? hasOwnQuorum(each, all) : foreign.includes(each)))
    .map(({ node }) => node);
};

/** Where servers lead just by being set up that way: the others that take writes beside `leader`. */
export const otherPrimaries = (leader: NodeId | null, own: readonly Statement[]): NodeId[] =>
  own.flatMap((each) =>
    each.role === 'leader' && each.leader === each.node && each.node !== leader ? each.node : [],
  );

/**
 * The servers that were writable at the same time. They are asked in turn, so after a switchover the old primary counts
 * only if it is still writable when asked again.
 * @param resultsOf oldest first
 */
export const concurrentWriters = (
  nodes: readonly NodeId[],
  resultsOf: (node: NodeId) => readonly Checked[],
): NodeId[] => {
  const spans = nodes.flatMap((node) => {
    const results = resultsOf(node);
    const first = results[results.findLastIndex(({ isWritable }) => isWritable !== true) + 1];
    return first === undefined ? [] : { node, from: first.at, to: results.at(-1)?.sentAt ?? first.sentAt };
  });
  return spans
    .filter((one) => spans.some((other) => other !== one && one.from <= other.to && other.from <= one.to))
    .map(({ node }) => node);
};

/** Adds to each of several leaders where the writes begin that the others lack. */
export const withOwnWrites = (
  cluster: ClusterState,
  { writesBeside }: Adapter,
  known: (node: NodeId) => Fields,
): ClusterState => {
  const leaders = cluster.members.filter(({ role }) => role === 'leader');
  if (writesBeside === undefined || leaders.length < 2) return cluster;
  const members = cluster.members.map((member) => {
    const others = leaders.flatMap((each) => (each === member ? [] : known(each.node)));
    const ownWrites = leaders.includes(member) ? writesBeside(known(member.node), others) : null;
    return ownWrites === null ? member : { ...member, ownWrites };
  });
  return { ...cluster, members };
};
