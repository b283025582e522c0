import type { LimitSeen } from '../risks/limit.ts';
import type { MemberRisk } from '../risks/standing.ts';
import type { StateSeen } from './member-state.ts';
import type { OutsideSource } from './pod.ts';
import type {
  ConsumerGroupsSeen,
  FieldValue,
  GroupSeen,
  Histogram,
  MemberSeen,
  PeerSeen,
  ShardSeen,
} from './reading.ts';
import type { WaitSeen } from './wait.ts';
import type { RefusalReason } from './write-refusal.ts';

/** 64-bit integers stay decimal strings. */
type Integer = string | number;
type Id = string | number;
type Texts = readonly string[];

/** What a system can tell the core about a member. `lib/systems/DESIGN.md` says how the fields work together. */
export interface DeclaredFields {
  /** A text in which the member refuses to respond. */
  denial: string;
  /** From series: the member takes no part in its cluster. */
  isOut: boolean;
  /** From series: they say too little for a statement. */
  isInconclusive: boolean;

  memberId: Id;
  /** The same id in another notation. */
  otherId: Id;
  groupId: Id;
  role: string;
  nativeRole: string;
  /** See `readings/states.ts`. Those of all endpoints count. */
  states: readonly StateSeen[];
  /** An error that still holds, in its own words. Each change is stored, so it must not contain times or counters. */
  lastError: string;
  leader: Id;
  term: Integer;
  termMinor: Integer;
  termText: Id;

  commitIndex: Integer;
  appliedIndex: Integer;
  /** Counts the changes to its data. An applied entry adds at most one, the same on all members. */
  revision: Integer;
  firstIndex: Integer;
  lastIndex: Integer;
  lastTerm: Integer;
  logTerms: Texts;
  logTermStarts: Texts;
  termStart: Integer;
  endedTerm: Integer;
  /** The position at which it was promoted. */
  promotedAt: number;
  /** For each server whose writes it is known to have: the name of that server in GTIDs, a space, and the last number. */
  history: Texts;
  /** The time of its last write, if it has no log position. */
  writtenAt: number;

  members: readonly MemberSeen[];
  voters: Texts;
  learners: Texts;
  peers: readonly PeerSeen[];
  contacts: readonly MemberSeen[];
  /** For each member, separated by spaces: the address for clients, that of its status, and its id. */
  clientAddresses: Texts;
  /** The port for clients on the host that is probed; 0: none that we could find from here. */
  clientPort: number;
  /** The voters that it doesn't hear, monitored or not. */
  unheard: Texts;
  left: Texts;
  /** Its peers don't answer its gossip, so they may remove it as failed although it runs. */
  isUnanswered: boolean;
  registered: Texts;
  size: number;
  /** How many voters, servers (without sentinels) or members of any kind it counts as present, with itself. */
  votersCounted: number;
  serversCounted: number;
  membersCounted: number;
  voterGroups: Texts;
  weighted: Texts;
  weights: Texts;
  componentSize: number;
  unreachable: number;
  weight: number;

  /** Why it refuses writes. */
  refusal: RefusalReason;
  /** How many replicas a write needs. */
  replicasNeeded: number;
  /** False: this replica is never one of those. */
  confirmsWrites: boolean;
  /** The names of the connected replicas that may be one of those. Absent: any replica may. */
  confirmers: Texts;
  /** The names of all connected replicas. */
  replicaNames: Texts;
  /** Stands for its settings, if `replicasNeeded` is only what the connected replicas show. The most seen under them holds. */
  settingsId: string;
  /** The name that it has in that list. Several replicas may have the same. */
  replicaName: string;
  /** Voters without data, which confirm no write that asks for a majority. */
  arbiters: Texts;
  /** How many sentinels a failover needs, or else how many standbys. */
  votesNeeded: number;
  /** Whether it could take over. */
  standby: 'ready' | 'detached' | 'unfit';
  /** The log position that a replica needs to take over from this leader. */
  requiredIndex: number;
  /** What is wrong with the database that this agent manages. */
  databaseState: 'stopped' | 'silent';
  /** It says that it can't reach the store that holds the leader lock. */
  isStoreLost: boolean;
  /** How many voters are configured, monitored or not. */
  voterCount: number;
  /** How many voters follow this leader, monitored or not. */
  followerCount: number;
  /** The hosts of the replicas that it sends its log to, monitored or not. */
  replicaHosts: Texts;
  /** For each server that it is set up to replicate from: the address, and after a space the `serverId` that it found there. */
  upstreams: Texts;
  /** The id by which its replicas know it. Servers of other clusters may have the same, unless it is a UUID. */
  serverId: string;
  isWritable: boolean;
  /** It has no leader that we see, but needs a majority. */
  needsMajority: boolean;
  /** Each writer with its replicas. The list with the highest `shardsEpoch` counts. */
  shards: readonly ShardSeen[];
  shardsEpoch: number;
  /** For partitions: how many replicas a write needs (`?`: unknown), and the ids of those in sync. */
  replicaSets: Texts;
  /** For each log directory that has failed: the id of its member, a space, and its path. */
  offlineLogs: Texts;
  /** What couldn't be read, as a case of the message `why.assumes`. */
  assumes: string;
  alarms: Texts | string;

  /** Names for the replication that it is set up to receive from outside of its cluster. */
  sources: Texts;
  /** Those that it receives now. Absent: it doesn't say. */
  runningSources: Texts;
  /** It shows signs of such replication, but doesn't let us see more. */
  mayHaveSources: boolean;
  /** Why a source doesn't run, or can't be seen. */
  sourceError: string;
  /** It knows that its cluster is no standby, whatever other members last said. */
  isPrimaryCluster: boolean;
  /** No response has it. In a standby that its operator declares, rules find it among the earlier fields. */
  outsideSource: OutsideSource | 'none';
  isReadOnlyPrimary: boolean;

  /** Why it doesn't count although it responds, where none of its `states` tells. */
  obstacle: 'stuck' | 'passive' | 'behind' | 'cut-off' | 'unread';
  /** Whether any data of the cluster does, if no replication groups are reported. */
  lacksReplicas: boolean;
  /** Of a leader that manages other nodes with the data: how many of those work, and how many don't. */
  dataNodesUp: number;
  dataNodesDown: number;
  /** It leads replicas, and keeps no log on disk. */
  isVolatile: boolean;
  /** It writes a snapshot when it is stopped. */
  savesAtStop: boolean;
  /** When it was found to lead without data that it had before its restart; monotonic. */
  dataLostAt: number;
  /** The ids of the replication groups that have lost it, if the system has such. */
  lostGroups: Texts;
  /** How far each of its replication groups has come, for its own rules to compare. */
  positions: Texts;
  /** The ids of the replication groups that it keeps only in memory. */
  memoryGroups: Texts;
  /** False: it holds no replicas. */
  hasData: boolean;
  /** What a `yes` leaves out, as a case of the message `stop.unseen`. */
  unseen: string;

  groups: readonly GroupSeen[];
  knowsGroups: boolean;
  groupsTotal: number;
  groupsInCluster: number;
  groupsWithoutLeader: number;
  groupsBehind: number;
  groupsBelowMin: number;
  consumerGroups: ConsumerGroupsSeen;
  electionsReadTo: Integer;
  uncleanElections: Texts;

  /** The queues of its clients. An empty list: nothing waits. Those of all endpoints count. */
  waiting: readonly WaitSeen[];
  /** Counts the writes or rows that it has finished. */
  done: number;
  /** Counts the requests or transactions that have begun to write. */
  begun: number;
  /** With `done`: counts the writes that it has rejected. */
  failed: number;
  /** With `done`: counts the transactions that were rolled back, after an error or on request. */
  rolledBack: number;
  /** How many entries of the replicated log wait to be committed. */
  pending: number;
  /** How many requests of any kind wait. */
  outstanding: number;
  proposalsFailed: number;
  leaderChanges: number;
  fsync: Histogram;
  fsyncP99Ms: number;
  backendCommit: Histogram;
  health: string;
  /** Its own verdict on whether a request that needs the quorum gets through. */
  isServing: boolean;
  /** Why it turns new clients away, on a port that we don't probe; false: it doesn't. */
  turnsAway: string | false;
  /** How many connections it has refused at its limit since it started. */
  refusedClients: number;
  /** How long its disk took to sync, on average since its last response. */
  syncMs: number;
  /** How long its clients have waited lately. */
  requestMs: number;

  /** See `readings/limits.ts`. Those of all endpoints count. */
  limits: readonly LimitSeen[];
  /** Those of all endpoints count. */
  risks: readonly MemberRisk[] | MemberRisk;
  /** Of its program. */
  version: string;

  incarnation: Id;
  startedAt: number;
  machineUptimeMs: number;
  longestPauseMs: number;
  storageError: string;
}

export type FieldName = keyof DeclaredFields;
/** A field that is written as a series of the member. */
export type SeriesName = `quorate_${string}`;

/** The fields of a reading. A response may contain anything, so their values must still be checked. */
export type Fields = { readonly [Name in FieldName]?: FieldValue } & Readonly<Record<SeriesName, FieldValue>>;
