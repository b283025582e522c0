import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import { behindReason } from '#lib/consensus/findings/sentences/groups.ts';
import { failingReason } from '#lib/consensus/findings/sentences/nodes.ts';
import { isSetAside } from '#lib/consensus/view/members/set-aside.ts';
import { CLUSTER_DEGRADED, MEMBER_UNREADABLE, NO_LEADER } from '../alerts.ts';
import { reported } from '../facts.ts';
import type { ReportedFacts } from '../facts.ts';
import { about, cause, unexplained } from '../kind.ts';
import { areSomeAway, lacksOnlyMaintained, membersIn } from '../nodes.ts';
import { splitStep } from '../one-writer.ts';
import { ruleOf } from '../votes.ts';
import { isLockFree } from './lock.ts';
import { risky } from '../step.ts';

/** Without a leader, there is nobody to catch up with. */
const laggingMembers = ({ view, uncounted }: ReportedFacts): NodeId[] =>
  view.hasQuorum && !view.leaderless
    ? view.members
        .filter(({ node, isLagging }) => isLagging === true || uncounted?.get(node) === 'behind')
        .map(({ node }) => node)
        .filter((node) => view.liveness(node).state !== 'down' && !isSetAside(view, node))
    : [];

/** Causes that show in how the members replicate, and in what can be seen of that. */
export const REPLICATION_FAULTS = {
  'not-streaming': cause({
    meaning: 'A replica runs and is behind, but no member streams the log to it.',
    effect: 'weakens',
    basis: 'inferred',
    find: reported((facts) => {
      const { view, uncounted, known } = facts;
      const stated = [...view.outlook.statedBy.values()];
      // Only the member that would stream to it can tell, so all must have been read.
      const isSeen =
        view.leader.state === 'one' &&
        membersIn(facts, 'up').every((node) => view.outlook.statedBy.has(node));
      if (!ruleOf(facts).hasAgents || !isSeen) return null;
      const fed = stated.flatMap(({ peers }) => peers.map(({ id }) => id));
      // A receiver with another name may be any of them.
      if (fed.some((id) => view.cluster.members.every(({ node }) => node !== id))) return null;
      const behind = stated.filter(
        ({ node, role }) => role === 'follower' && uncounted?.get(node) === 'behind',
      );
      return about(behind.filter(({ node }) => known?.(node).databaseState == null && !fed.includes(node)));
    }),
    why: (_facts, { nodes, count }) => message('why.not-streaming', { nodes, count }),
    past: { 'why.not-streaming': 'past.not-streaming' },
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    next: ({ nodes }) =>
      risky('erase', message('next.reinit', { nodes }), message('next.replication-log', { nodes })),
  }),
  stalled: cause({
    meaning: 'Writes are queued, but the commit index doesn’t advance.',
    effect: 'weakens',
    find: reported(({ view }) => view.hasQuorum && view.stalled),
    why: () => message('why.stalled'),
    past: { 'why.stalled': 'past.stalled' },
    isSymptom: true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('requests'),
  }),
  'standing-still': cause({
    meaning: 'A member is too far behind to count, and its position hasn’t moved for 10 s.',
    effect: 'weakens',
    find: reported((facts) => {
      const still = facts.ownReports?.filter(({ isStandingStill }) => isStandingStill) ?? [];
      return about(still.filter(({ node }) => laggingMembers(facts).includes(node)));
    }),
    why: (_facts, { nodes, count }) => message('why.standing-still', { nodes, count }),
    past: { 'why.standing-still': 'past.standing-still' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('replication'),
  }),
  lagging: cause({
    meaning: 'A member is too far behind the leader to count.',
    effect: 'weakens',
    find: reported((facts) => about(laggingMembers(facts))),
    why: (_facts, { nodes }) => message('why.lagging', { nodes }),
    past: { 'why.lagging': 'past.lagging' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [CLUSTER_DEGRADED],
    ...unexplained('replication'),
  }),
  'groups-behind': cause({
    meaning: 'Partitions, queues or streams have replicas that are out of sync.',
    effect: 'weakens',
    find: reported((facts) => {
      const { groups, outlook } = facts.view;
      if (groups === null || groups.belowMinIsr + groups.underReplicated === 0) return null;
      const behind = outlook.groups
        ?.placements()
        ?.flatMap(({ replicas, inSync }) => replicas.filter((node) => !inSync.includes(node)));
      // Queues that have stopped explain refused writes better than the nodes that are away.
      const isBestCause = groups.withoutLeader === 0 && groups.belowMinIsr > 0 && areSomeAway(facts);
      return { subjects: [...new Set(behind)].sort(), isBestCause };
    }),
    why: reported(behindReason),
    past: {
      'why.groups-behind': 'past.groups-behind',
      'why.groups-below-min': 'past.groups-behind',
      'why.replicas-behind': 'past.replicas-behind',
    },
    canBePlanned: true,
    alerts: [
      {
        name: 'GroupsBelowMinIsr',
        measure: 'quorate_cluster_groups_below_min_isr > 0',
        forMs: 60_000,
        severity: 'warning',
        summary: 'Partitions or queues of {{ $labels.cluster }} have too few replicas in sync.',
        description: '{{ $value }} may reject writes. Restore the nodes that hold the missing replicas.',
      },
      {
        name: 'ReplicasOutOfSync',
        // `KafkaUnderReplicatedPartitions` says the same.
        unless: 'quorate_cluster_info{system=~"kafka.*"}',
        // A member that returns needs some minutes to catch up.
        forMs: 600_000,
        severity: 'warning',
        summary: 'Replicas of {{ $labels.cluster }} stay out of sync.',
        description: 'Stop no other member until they have caught up.',
      },
    ],
    ...unexplained('replication'),
  }),
  unread: cause({
    meaning: 'A member isn’t down, but its status can’t be read.',
    effect: 'weakens',
    basis: 'measured',
    find: (facts) => {
      const { view, nodes, liveness } = facts;
      const members: readonly { node: string; readError: string | null }[] = view?.cluster.members ?? nodes;
      const unread = members.filter(
        ({ node, readError }) => readError !== null && liveness(node).state !== 'down',
      );
      return unread.length > 0 && !lacksOnlyMaintained(facts) && about(unread);
    },
    why: failingReason('unreadable'),
    past: { 'why.unreadable': 'past.unreadable', 'why.failing': 'past.checks-failed' },
    isSymptom: true,
    canBePlanned: true,
    alerts: [MEMBER_UNREADABLE],
    next: ({ nodes }) => message('next.unread', { nodes }),
  }),
  contested: cause({
    meaning: 'Several members claim to lead, and none has a majority.',
    effect: 'weakens',
    find: reported(({ view: { leader } }) => leader.state === 'contested' && about(leader.claims)),
    why: (_facts, { nodes }) => message('why.contested', { nodes }),
    past: { 'why.contested': 'past.contested' },
    isSymptom: true,
    alerts: [
      {
        name: 'LeaderContested',
        measure: 'quorate_cluster_contested == 1',
        forMs: 5000,
        severity: 'critical',
        summary: 'More than one member claims to lead {{ $labels.cluster }}.',
        description:
          'Several members of {{ $labels.cluster }} have claimed leadership for {for}. Open the cluster to see whose claim is valid.',
      },
    ],
    next: (params) => splitStep(params) ?? message('next.rivals', { cluster: params.name }),
  }),
  'no-lock': cause({
    meaning: 'No member holds the leader lock.',
    effect: 'weakens',
    find: reported(isLockFree),
    why: () => message('why.no-lock'),
    past: { 'why.no-lock': 'past.no-lock' },
    canBePlanned: true,
    alerts: [NO_LEADER],
    next: ({ name }) => message('next.store', { name }),
  }),
  unlisted: cause({
    meaning: 'A voter in the configuration of the cluster isn’t monitored.',
    effect: 'weakens',
    find: reported(({ cluster, view: { writes, leaderless } }) => {
      const isWorking = writes.quorum.margin.optimistic >= 0 && !leaderless;
      return writes.rules.unlisted.length > 0 && isWorking && cluster.leader?.state !== 'unknown';
    }),
    why: reported(({ view }) => message('why.unmonitored', { members: view.writes.rules.unlisted.length })),
    past: { 'why.unmonitored': 'past.unmonitored' },
    alerts: [CLUSTER_DEGRADED],
    next: ({ name }) => message('next.list-members', { name }),
  }),
};
