import type { EventDraft } from '#lib/model/event.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import type { SelfReport } from '#lib/model/clusters/self-report.ts';
import type { Clues } from '#lib/model/evidence/clue.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Dependencies, Facts } from './findings/facts.ts';
import type { GroupMemory } from './group-memory.ts';
import type { MemberMetrics } from './readings/member-metrics.ts';
import type { Basis } from './view/clients/basis.ts';
import type { ClientChecks, ClientEvidence } from './view/clients/client-checks.ts';
import type { ClusterPlan } from './view/cluster-plan.ts';
import type { Headings } from './view/headings.ts';
import type { NodeLiveness } from './view/liveness.ts';
import type { MemberIndexes, PeerLiveness } from './view/log/member-numbers.ts';
import type { Novelty } from './view/novelty.ts';
import type { Outlook } from './view/outlook.ts';
import type { ConsumerGroup, ConsumerGroupsSummary } from './view/partitions/consumer-groups.ts';
import type { GroupsPage, GroupsQuery, GroupsSummary } from './view/partitions/replication-groups.ts';
import type { MemberObstacle } from './view/quorum/obstacles.ts';

/** The numbers of a cluster, in addition to its status. */
export interface GroupNumbers {
  readonly observedAt: Ms | null;
  readonly commit: {
    readonly index: string | null;
    readonly advancing: boolean | null;
    readonly advancedAt: Ms | null;
  } | null;
  readonly headings: Headings | null;
  readonly members: readonly MemberIndexes[];
  readonly peers: readonly PeerLiveness[];
  readonly groups: GroupsSummary | null;
  readonly consumers: ConsumerGroupsSummary | null;
  readonly seesClients: boolean;
  /** Absent for a job, and for the past. */
  readonly basis?: Basis;
}

/** What the monitor knows of a cluster besides its members' reports. */
export interface GroupContext extends Pick<Facts, 'platform' | 'clusterAt'> {
  readonly dependencies?: Dependencies | undefined;
  /** Is called once `status` has the new verdict. */
  readonly findStoppable?: () => readonly NodeId[];
  /** Whether the read check has ever worked at a member. */
  readonly isReadProven?: (node: NodeId) => boolean;
  readonly clues?: Clues | undefined;
}

/** A monitored cluster: takes probe results of its members, and produces its status and events. */
export interface Group {
  readonly plan: ClusterPlan;
  /**
   * @param isResting whether no evaluation is coming, so that a routine status need only renew a time
   * @returns whether the leader or term that the member reports has changed
   */
  read(spec: ProbeSpec, answer: ProbeAnswer, isResting?: boolean): boolean;
  /** What the last result that was read means for the verdict. */
  novelty(): Novelty;
  /** Whether the last result of a probe was a failure that a repetition should confirm. */
  needsRepeat(spec: ProbeSpec): boolean;
  /** Null: its members report nothing. */
  readonly clientChecks: ClientChecks | null;
  /** As of the last evaluation or `measure`. */
  clients(): ClientEvidence | null;
  /** Whether it is no standby of another cluster; null until its members have had time to tell. */
  isPrimary(): boolean | null;
  /** Why a member can't be counted on, by its reports; null: it can. */
  obstacleOf(node: NodeId): MemberObstacle | null;
  /** The latest values from a member's endpoints. */
  known(node: NodeId): Fields;
  readonly memory: GroupMemory;
  /** Stops expecting the voters that are gone. @returns those that were monitored, and how many others there are */
  acceptSize(): { readonly nodes: readonly NodeId[]; readonly others: number };
  /** Whether the values that requests to a member need have changed since the last call. */
  hasOtherNeeds(node: NodeId): boolean;
  /** When a member's process started; null if its endpoints don't report it. */
  startedAt(node: NodeId): Ms | null;
  /** A member's last report about its process and machine; null if there is none. */
  report(node: NodeId): SelfReport | null;
  /** The group's own member list; null if there is none. */
  listed(): readonly MemberSeen[] | null;
  /** Endpoints that contain a member's own status, its peers, and the member list. */
  readonly endpoints: {
    readonly statement: string | null;
    /** Endpoints that are requested once a member has reported what they need. */
    readonly later: readonly string[];
    readonly peers: readonly string[];
    readonly lists: readonly string[];
  };
  /**
   * Whether other members still hear a node that we haven't heard for `silentMs`, so that only we can't reach it.
   * @param refuses whether it refuses our connections
   */
  peersHear(node: NodeId, at: Ms, silentMs: Ms, refuses: boolean): boolean;
  /** Whether other members have reported since `heardAt` that they don't hear a node, and none that it does. */
  peersMiss(node: NodeId, at: Ms, heardAt: Ms): boolean;
  /** True once every member has responded or had time to, so that the first verdict isn't a guess. */
  isReady(at: Ms): boolean;
  /** @returns the events since the last evaluation; empty if nothing changed */
  evaluate(at: Instant, liveness: (node: NodeId) => NodeLiveness, context?: GroupContext): EventDraft[];
  /**
   * Until when the last evaluation holds, unless a reading is no routine or a node changes its state. Each reading postpones
   * that. Null: something is wrong or unsettled, so the time alone may change the verdict.
   */
  restsUntil(): Ms | null;
  /** Brings `numbers`, `clients` and `metrics` up to date while it rests. */
  measure(at: Instant): void;
  status(): ClusterStatus | null;
  /** A page of its replication groups; null: it has none. */
  groups(query: GroupsQuery): GroupsPage | null;
  /** All consumer groups that were read lately. */
  consumers(): readonly ConsumerGroup[];
  /** What members reported lately, for series. */
  metrics(): readonly MemberMetrics[];
  numbers(): GroupNumbers;
  /** Null: its members report nothing, or it wasn't evaluated yet. */
  outlook(): Outlook | null;
  /** Alarms that members report. */
  alarms(): readonly string[];
  /** How many members can't be read, apart from those that are down. */
  unreadable(): number;
  leaderChanges(): number;
  /** Since monitoring started; null: the system doesn't report them. */
  uncleanElections(): number | null;
  /** Whether there is a quorum but no agreed leader. Members are polled more often then. */
  isElecting(): boolean;
}

export const NO_NUMBERS = {
  observedAt: null,
  commit: null,
  headings: null,
  members: [],
  peers: [],
  groups: null,
  consumers: null,
  seesClients: false,
} as const;
