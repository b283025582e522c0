import type { QuorumRule } from './node.ts';

/** What follows from the quorum rule of a cluster. Code asks these questions, and never compares the names of rules. */
export interface QuorumTraits {
  /** Whether a majority of its voters must be connected, so that they can elect a leader. */
  readonly needsMajority: boolean;
  /** Whether that is a majority of the members that were connected before, so that the quorum shrinks with each failure. */
  readonly isByView: boolean;
  /** Whether its voters are sentinels, which appoint one of the other members. That one goes on without them. */
  readonly hasSentinels: boolean;
  /** Whether its leader needs no votes, and any other member can take over. */
  readonly hasStandbys: boolean;
  /** Whether a server leads just by being set up that way, so that nothing keeps a second one from taking writes too. */
  readonly isSelfDeclared: boolean;
  /** Whether a leader that was replaced may come back writable, depending on how it is started. */
  readonly mayReturnWritable: boolean;
  /** False: nothing is known to replace its leader, so the margin counts only the other members. */
  readonly failsOver: boolean;
  /** Whether its members are agents, each beside a database that may fail by itself. */
  readonly hasAgents: boolean;
  /** Whether the members that vote also hold all data and take all writes, as in Raft. */
  readonly isPlainMajority: boolean;
  readonly hasLeader: 'always' | 'sometimes' | 'never';
  /** Whether all writes stop without a leader. Otherwise the leader only manages the cluster. */
  readonly stopsWithoutLeader: boolean;
  /** Whether writes stop without a quorum. Otherwise members besides the voters hold the data, and go on serving it. */
  readonly stopsWithoutQuorum: boolean;
  /** Whether each part of the data needs a majority of its own replicas, whatever the voters do. */
  readonly hasDataMajorities: boolean;
}

const VOTERS: QuorumTraits = {
  needsMajority: true,
  isByView: false,
  hasSentinels: false,
  hasStandbys: false,
  isSelfDeclared: false,
  mayReturnWritable: false,
  failsOver: true,
  hasAgents: false,
  isPlainMajority: false,
  hasLeader: 'always',
  stopsWithoutLeader: true,
  stopsWithoutQuorum: true,
  hasDataMajorities: false,
};

/** `lib/consensus/view/DESIGN.md` says which systems have which rule. */
export const QUORUM: Readonly<Record<QuorumRule, QuorumTraits>> = {
  majority: { ...VOTERS, isPlainMajority: true },
  weighted: VOTERS,
  hierarchical: VOTERS,
  flexible: VOTERS,
  'min-isr': VOTERS,
  sentinels: { ...VOTERS, needsMajority: false, hasSentinels: true, mayReturnWritable: true },
  standby: { ...VOTERS, needsMajority: false, hasStandbys: true, hasAgents: true, mayReturnWritable: true },
  lease: { ...VOTERS, needsMajority: false, hasStandbys: true },
  manual: {
    ...VOTERS,
    needsMajority: false,
    hasStandbys: true,
    isSelfDeclared: true,
    mayReturnWritable: true,
    failsOver: false,
  },
  operator: { ...VOTERS, needsMajority: false, hasStandbys: true, isSelfDeclared: true },
  controllers: { ...VOTERS, stopsWithoutLeader: false, stopsWithoutQuorum: false },
  metadata: { ...VOTERS, stopsWithoutLeader: false, hasDataMajorities: true },
  monitors: VOTERS,
  placement: VOTERS,
  component: { ...VOTERS, isByView: true, hasLeader: 'never' },
  view: { ...VOTERS, isByView: true, hasLeader: 'sometimes', mayReturnWritable: true },
};

export const majorityOf = (voters: number): number => Math.floor(voters / 2) + 1;
