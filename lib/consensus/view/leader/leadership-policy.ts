import type { LeadershipPolicy } from '#lib/consensus/readings/adapter.ts';
import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { QuorumRule } from '#lib/model/clusters/node.ts';

import { followComponent, resolveComponent, resolveView } from '../quorum/component.ts';
import { resolveAppointed, resolveHolder } from './appointment.ts';
import { resolveLeader } from './claims.ts';
import type { Leadership, LeadershipInput } from './claims.ts';
import { resolveCoordinator } from './coordinator.ts';
import {
  followAppointed,
  followControllers,
  followEither,
  followHolder,
  followLease,
  followNamed,
  followNewest,
  followPlacement,
} from './followers.ts';
import type { LeadershipEvidence } from './followers.ts';
import { followPrimary, resolvePrimary } from './primary.ts';

/** Who decides on the leader of a system, and how its members show it. Code never compares the names of policies. */
interface Policy {
  /** Each member's statement with the leader that it follows. */
  readonly follow: (statements: readonly Statement[], evidence: LeadershipEvidence) => readonly Statement[];
  readonly resolve: (input: LeadershipInput) => Leadership;
  /** What the group needs to keep working. */
  readonly rule: QuorumRule;
  /** False: all members are equal. */
  readonly hasLeader: boolean;
  /** False: nobody votes, or nobody tells who does. */
  readonly hasKnownVoters: boolean;
  /** False: a member may know its role, but not its term. */
  readonly alwaysStatesTerm: boolean;
  /** Until when a member may follow a leader that has stopped. */
  readonly followsStopped: 'election-timeout' | 'peer-timeout' | 'next-leader';
  /** Whether all members report positions in one log, which goes on from term to term. */
  readonly hasOneLog: boolean;
  /** Whether the data has replicas that the votes say nothing about. */
  readonly hasOtherReplicas: boolean;
}

const ELECTED = {
  resolve: resolveLeader,
  rule: 'majority',
  hasLeader: true,
  hasKnownVoters: true,
  alwaysStatesTerm: true,
  followsStopped: 'next-leader',
  hasOneLog: false,
  hasOtherReplicas: false,
} as const;

const PRIMARY = {
  ...ELECTED,
  follow: followPrimary,
  resolve: resolvePrimary,
  alwaysStatesTerm: false,
} as const;

const asStated: Policy['follow'] = (statements) => statements;

export const POLICIES: Readonly<Record<LeadershipPolicy, Policy>> = {
  /** The members elect it, and each of them names it. */
  named: { ...ELECTED, follow: asStated, followsStopped: 'election-timeout', hasOneLog: true },
  /** As `named`, but members name one that has stopped until they elect another. */
  remembered: { ...ELECTED, follow: followNamed, alwaysStatesTerm: false },
  /** Members only report that they lead or follow. Every term has one leader, so they follow that of the newest term. */
  'newest-term': { ...ELECTED, follow: followNewest, followsStopped: 'peer-timeout' },
  /** As `remembered`, but the leader only manages the cluster, which keeps serving without it. */
  controllers: {
    ...ELECTED,
    follow: followControllers,
    rule: 'controllers',
    alwaysStatesTerm: false,
    hasOtherReplicas: true,
  },
  /** The leader only manages the cluster, whose data has leaders of its own. Members name it or not. */
  metadata: { ...ELECTED, follow: followEither, rule: 'metadata' },
  /** As `metadata`, but only the leader shows that there is a quorum. */
  coordinator: {
    ...ELECTED,
    follow: followNewest,
    resolve: resolveCoordinator,
    rule: 'metadata',
    hasKnownVoters: false,
    hasOtherReplicas: true,
  },
  /** As `newest-term`, but the members only manage a service that runs beside them. */
  monitors: { ...ELECTED, follow: followNewest, rule: 'monitors', followsStopped: 'peer-timeout' },
  /** As `remembered`, but members don't report whether they lead themselves. Clients of another service need the leader. */
  placement: { ...ELECTED, follow: followPlacement, rule: 'placement' },
  /** Sentinels appoint it. They neither lead nor follow. */
  appointed: {
    ...ELECTED,
    follow: followAppointed,
    resolve: resolveAppointed,
    rule: 'sentinels',
    alwaysStatesTerm: false,
  },
  /** The member that holds a lock outside of the group leads. */
  lock: { ...ELECTED, follow: followHolder, resolve: resolveHolder, rule: 'standby' },
  /** As `lock`, but members have no data, and only the leader does anything. */
  lease: { ...ELECTED, follow: followLease, resolve: resolveHolder, rule: 'lease' },
  /** The server that is set up as the primary leads. Nothing is known to replace it. */
  primary: { ...PRIMARY, rule: 'manual' },
  /** As `primary`, but an operator promotes a replica if it fails. */
  operator: { ...PRIMARY, rule: 'operator' },
  /** Members serve clients as long as they are in the primary component. */
  component: {
    ...ELECTED,
    follow: followComponent,
    resolve: resolveComponent,
    rule: 'component',
    hasLeader: false,
  },
  /** As `component`, but one of them may lead, and then each of them names it. */
  view: { ...ELECTED, follow: followComponent, resolve: resolveView, rule: 'view' },
  none: {
    ...ELECTED,
    follow: asStated,
    resolve: () => ({ state: 'none', node: null, term: null, claims: [] }),
    hasLeader: false,
    hasKnownVoters: false,
  },
};
