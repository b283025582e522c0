import type { NodeId } from '#lib/model/clusters/node.ts';

import { unservingMembers } from './clients.ts';
import { checkRefusal, groupsWithoutLeader } from './data.ts';
import { about, when } from './facts.ts';
import type { Finding, ReportedFacts } from './facts.ts';
import { incompleteData, plannedAbsence } from './members.ts';
import { absentNodes, nodeCounts } from './nodes.ts';

/** The members that respond, but report that they can't serve clients. Where a leader only manages, candidates can. */
const idleIn = ({ cluster: { leader, members } }: ReportedFacts): NodeId[] =>
  leader === null ? members.flatMap(({ node, role }) => (role === 'candidate' ? node : [])) : [];

/** Members hold several replicas of all data, but don't say where: two that are down may be most of the replicas of some. */
const ofManaged = ({ nodes, view: { leaderless } }: ReportedFacts): Finding[] => {
  const down = nodes.filter(({ state }) => state === 'down');
  if (down.length < 2) return when(leaderless, 'no-manager');
  return about(leaderless && down.length > nodes.length / 2 ? 'most-replicas-down' : 'replicas-down', down);
};

const impactsOf = (facts: ReportedFacts, counted: readonly Finding[]): Finding[] => {
  const { cluster, nodes, view } = facts;
  const { quorum, leader } = cluster;
  // Shards go on for some seconds without a majority, so their own word comes first.
  if (view.writes.rules.shards !== null && view.unmonitored === 0 && checkRefusal(facts).length > 0)
    return [];
  if (quorum !== null && quorum.margin.optimistic < 0) return [{ kind: 'quorum-lost' }];
  if (view.unmonitored > 0) return [{ kind: 'unmonitored' }];
  const idle = idleIn(facts);
  const isNoneServing =
    idle.length > 0 && nodes.every(({ node, state }) => state === 'down' || idle.includes(node));
  return [
    ...counted,
    ...(leader === null ? [] : ofManaged(facts)),
    ...when(isNoneServing, 'none-serving'),
    ...groupsWithoutLeader(view.groups),
    ...when(quorum !== null && quorum.margin.optimistic === 0 && quorum.voters > 2, 'no-spare'),
  ];
};

const reportedProblems = (facts: ReportedFacts): Finding[] => {
  const { brokenLinks, leader, members } = facts.cluster;
  return [
    ...about(
      'withheld',
      brokenLinks.flatMap(({ from, by }) => (by === 'monitor' ? from : [])),
    ),
    ...when(
      brokenLinks.some(({ by }) => by === 'member'),
      'links',
    ),
    ...when(facts.view.alarms.length > 0, 'alarm'),
    ...unservingMembers(facts),
    ...about('not-serving', idleIn(facts)),
    ...about('disagrees', leader === null ? [] : members.filter(({ agrees }) => agrees === false)),
    ...incompleteData(facts),
  ];
};

/** Checks a cluster without a quorum that we know: its nodes, and what they report. It may have a leader that manages it. */
export const checkPeers = (facts: ReportedFacts): Finding[] => {
  const { groups } = facts.view;
  const counted = nodeCounts(facts);
  const absent = [...plannedAbsence(facts), ...absentNodes(facts)];
  const problems = reportedProblems(facts);
  const isAway = counted.some(({ kind }) => kind === 'nodes-away' || kind === 'place-silent');
  // Queues that have stopped explain refused writes better than the nodes that are away.
  const hasStopped = isAway && groups?.withoutLeader === 0 && groups.belowMinIsr > 0;
  const causes = counted.length === 0 ? [...problems, ...absent] : [...absent, ...problems];
  const isFirst = ({ kind }: Finding): number => Number(hasStopped && kind === 'groups-behind');
  return [...impactsOf(facts, counted), ...causes.toSorted((a, b) => isFirst(b) - isFirst(a))];
};
