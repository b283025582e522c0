import { message } from '#lib/messages/message.ts';
import { explainingMaintenance } from '#lib/model/clusters/finding.ts';
import type { Ms } from '#lib/model/time.ts';

import { lostDependencyWording } from '#lib/consensus/findings/sentences/dependencies.ts';
import { replicasDownWording } from '#lib/consensus/findings/sentences/nodes.ts';
import {
  missingWording,
  noLeaderWording,
  noSpareWording,
  quorumLostWording,
} from '#lib/consensus/findings/sentences/votes.ts';
import { worded } from '#lib/consensus/findings/sentences/wording.ts';
import {
  CLUSTER_DEGRADED,
  MEMBERS_MISSING,
  NO_LEADER,
  QUORUM_AT_RISK,
  QUORUM_LOST,
  SEVERAL_REPLICAS_DOWN,
} from '../alerts.ts';
import { dependenciesThatAre } from '../dependencies.ts';
import { lastedMs, reported } from '../facts.ts';
import { servesWithoutVotes } from '../groups.ts';
import { about, impact, unexplained } from '../kind.ts';
import { areMostReplicasDown, dataNodes, downReplicas } from '../nodes.ts';
import { hasUnlistedSpare, hasVotes, lacksSpare, lacksVotes, removedVoters, ruleOf } from '../votes.ts';
import { starting } from '../step.ts';

/** A planned stop of the leader may leave a cluster without one for this long. */
const HANDOVER_MS: Ms = 10_000;

/** Impacts with which the next failure would stop a cluster. */
export const RISKS = {
  'dependency-lost': impact({
    meaning: 'A cluster in `depends_on` has stopped working.',
    effect: 'endangers',
    find: dependenciesThatAre('lost'),
    say: lostDependencyWording,
    namesCause: () => true,
    alerts: [QUORUM_AT_RISK],
    next: ({ name, dependency }) => message('next.dependency', { name, dependency }),
  }),
  'store-lost': impact({
    meaning: 'The leader, or every member that responds, can’t reach the store that holds the leader lock.',
    effect: 'endangers',
    find: reported(({ view, known }) => {
      const answering = [...view.outlook.statedBy.keys()];
      const lost = answering.filter((node) => known?.(node).isStoreLost === true).sort();
      return (lost.length === answering.length || lost.includes(view.leader.node ?? '')) && about(lost);
    }),
    say: lostDependencyWording,
    namesCause: () => true,
    alerts: [QUORUM_AT_RISK],
    next: ({ name }) => message('next.store', { name }),
  }),
  'few-known-voters': impact({
    meaning: 'The monitored voters have none to spare, and the others may be up or down.',
    effect: 'endangers',
    basis: 'inferred',
    find: reported((facts) => hasUnlistedSpare(facts) && lacksSpare(facts)),
    say: reported(({ view }, { name }) => {
      const { alive, voters, quorumSize } = view.writes.quorum;
      const params = { name, alive: alive.pessimistic, voters, quorumSize };
      return worded(message('verdict.known-voters', params), 'headline.maybe-at-risk');
    }),
    canBePlanned: true,
    alerts: [QUORUM_AT_RISK],
    next: ({ name }) => message('next.list-members', { name }),
  }),
  contradicted: impact({
    meaning: 'A write has succeeded, although the members’ reports say that none can.',
    effect: 'endangers',
    basis: 'measured',
    // It replaces the findings that a write refutes: see `measured.ts`.
    find: () => false,
    say: (_facts, { name }) => worded(message('verdict.contradicted', { name }), 'headline.attention'),
    alerts: [CLUSTER_DEGRADED],
    next: ({ name }) => message('next.list-members', { name }),
  }),
  'management-quorum-lost': impact({
    meaning: 'Too few of the members that manage the cluster are left, so nothing that fails is replaced.',
    effect: 'endangers',
    basis: 'inferred',
    find: reported((facts) => lacksVotes(facts) && servesWithoutVotes(facts)),
    say: reported(quorumLostWording),
    alerts: [QUORUM_LOST, NO_LEADER],
    next: ({ name }) => starting(message('next.members', { name })),
  }),
  'replicas-down': impact({
    meaning: 'Several members are down, and may hold most replicas of some data.',
    effect: 'endangers',
    basis: 'measured',
    find: reported((facts) => !areMostReplicasDown(facts) && about(downReplicas(facts))),
    say: replicasDownWording,
    canBePlanned: true,
    alerts: [SEVERAL_REPLICAS_DOWN, 'NodeDown'],
    next: ({ nodes }) => starting(message('next.bring-back', { nodes })),
  }),
  'data-nodes-down': impact({
    meaning: 'Several of the nodes that hold the data are down, and may have most replicas of some of it.',
    effect: 'endangers',
    basis: 'measured',
    find: reported((facts) => dataNodes(facts).up > 0 && dataNodes(facts).down > 1),
    say: reported((facts, { name }) =>
      worded(message('verdict.data-nodes-down', { name, count: dataNodes(facts).down }), 'headline.at-risk'),
    ),
    alerts: [SEVERAL_REPLICAS_DOWN, 'TiKVStoreDown'],
    next: () => message('next.replicas'),
  }),
  'no-manager': impact({
    meaning: 'There is no leader to manage the cluster. It goes on serving its data.',
    effect: 'endangers',
    find: reported((facts) => {
      const { hasQuorum, leaderless, unmonitored } = facts.view;
      if (!hasQuorum) return leaderless && facts.cluster.leader !== null && unmonitored === 0;
      return leaderless && !ruleOf(facts).stopsWithoutLeader && hasVotes(facts);
    }),
    say: reported(noLeaderWording),
    canBePlanned: (facts) => lastedMs(facts, 'no-manager') < HANDOVER_MS,
    alerts: [NO_LEADER],
    ...unexplained('election'),
  }),
  'no-spare': impact({
    meaning: 'The cluster can’t tolerate another failure, counting suspect members as down.',
    effect: 'endangers',
    basis: 'inferred',
    find: reported((facts) => lacksSpare(facts) && !hasUnlistedSpare(facts)),
    say: reported(noSpareWording),
    canBePlanned: true,
    alerts: [QUORUM_AT_RISK],
    next: ({ name }) => message('next.spare', { name }),
  }),
  'no-spare-since-removal': impact({
    meaning: 'Voters were removed after a failure, and those that are left have none to spare.',
    effect: 'endangers',
    basis: 'inferred',
    find: reported((facts) => {
      const { leader, quorum } = facts.cluster;
      return leader?.state === 'one' && (quorum?.margin.pessimistic ?? 0) <= 0 && about(removedVoters(facts));
    }),
    say: reported(missingWording),
    alerts: [QUORUM_AT_RISK, MEMBERS_MISSING],
    next: ({ nodes }) => message('next.replace', { nodes }),
  }),
  'dependency-at-risk': impact({
    meaning: 'A cluster in `depends_on` has no member to spare.',
    effect: 'endangers',
    find: dependenciesThatAre('at-risk'),
    say: (_facts, { name, dependency = '' }) =>
      worded(message('verdict.dependency-at-risk', { name, dependency }), 'headline.at-risk'),
    canBePlanned: ({ dependencies }, { dependency = '' }) => {
      const status = dependencies?.get(dependency) ?? null;
      return status !== null && explainingMaintenance(status) !== null;
    },
    alerts: { none: 'The dependency has its own alerts.' },
    next: ({ name, dependency }) => message('next.dependency', { name, dependency }),
  }),
};
