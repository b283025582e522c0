import type { EventDraft } from '#lib/model/event.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { FieldValue, MemberSeen, Reading } from '#lib/model/clusters/reading.ts';
import type { SelfReport } from '#lib/model/clusters/self-report.ts';
import { message } from '#lib/messages/message.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { isDependent, neededFields, reportsMembers, statementEndpoint } from './readings/adapter.ts';
import type { Adapter, Endpoint } from './readings/adapter.ts';
import { createBlindSpots } from './view/blind-spots.ts';
import { bodyOf } from './readings/body.ts';
import { createConsumerGroups } from './view/partitions/consumer-groups.ts';
import type {
  ConsumerGroup,
  ConsumerGroups,
  ConsumerGroupsSummary,
} from './view/partitions/consumer-groups.ts';
import { createDepartures } from './view/members/departures.ts';
import type { Departures } from './view/members/departures.ts';
import { withDropped } from './view/members/dropped.ts';
import { createFormerLeaders } from './history/former-leaders.ts';
import type { MemberLog } from './history/former-leaders.ts';
import type { Headings } from './view/headings.ts';
import { createIdentity } from './view/members/identity.ts';
import type { Identity } from './view/members/identity.ts';
import { createLeaderChanges } from './history/leader-changes.ts';
import type { LeaderChanges } from './history/leader-changes.ts';
import { leaderlessStatus } from './verdict/leaderless.ts';
import { POLICIES } from './view/leader/leadership-policy.ts';
import type { NodeLiveness } from './view/liveness.ts';
import { withMaintenance } from './verdict/maintained.ts';
import { createMemberMetrics } from './readings/member-metrics.ts';
import type { MemberMetrics, MemberMetricsLog } from './readings/member-metrics.ts';
import type { MemberIndexes, PeerLiveness } from './view/log/member-numbers.ts';
import type { Outlook } from './view/outlook.ts';
import { plainGroup } from './plain-group.ts';
import type { PlainMember } from './plain-group.ts';
import { withReach } from './view/quorum/reach.ts';
import { unreadableIn, withReasons } from './view/readability.ts';
import { createRecovery } from './view/recovery.ts';
import type { Recovery } from './view/recovery.ts';
import { groupEvents } from './view/partitions/replication-groups.ts';
import type { GroupsPage, GroupsQuery, GroupsSummary } from './view/partitions/replication-groups.ts';
import { createRepeatedBodies } from './readings/repeated-bodies.ts';
import type { RepeatedBodies } from './readings/repeated-bodies.ts';
import { evaluateAll, listError } from './readings/rules.ts';
import type { Rules } from './readings/rules.ts';
import { knownLeadership, transitions } from './history/transitions.ts';
import { createUncleanElections } from './history/unclean-elections.ts';
import type { UncleanElections } from './history/unclean-elections.ts';
import { createClusterView } from './view/view.ts';
import type { ClusterSnapshot, ClusterView, ViewMember } from './view/view.ts';
import { withWrites } from './verdict/write-verdict.ts';

/** How to monitor a cluster. */
export interface ClusterPlan {
  readonly id: string;
  readonly system: string;
  /** Null: a group without consensus, or a system that isn't detected yet. */
  readonly adapter: Adapter | null;
  readonly electionTimeoutMs: Ms;
  /** Whether `members` are only the seeds, for lack of a member list. Absent: false. */
  readonly areSeeds?: boolean;
  /** How long a sample counts as recent, if it is read from stored series. Absent: it is probed. */
  readonly seriesMs?: Ms;
  readonly members: readonly (ViewMember & {
    /** Labels such as zone, rack and host. */
    readonly labels: Labels;
    /** Why its system couldn't be detected, verbatim. */
    readonly readError: string | null;
  })[];
}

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
}

/** What outlives a change of the members. */
interface GroupMemory {
  readonly departures: Departures;
  /** Null: its members report nothing. */
  readonly identity: Identity | null;
  readonly leaderChanges: LeaderChanges;
  readonly consumers: ConsumerGroups;
  readonly elections: UncleanElections;
  readonly metrics: MemberMetricsLog;
  readonly recovery: Recovery;
}

/** A monitored cluster: takes probe results of its members, and produces its status and events. */
export interface Group {
  readonly plan: ClusterPlan;
  /** @returns whether the leader or term that the member reports has changed */
  read(spec: ProbeSpec, answer: ProbeAnswer): boolean;
  /** The latest values from a member's endpoints. */
  known(node: NodeId): Readonly<Record<string, FieldValue>>;
  readonly memory: GroupMemory;
  /** The values that requests to a member need, as one text; empty if there are none. */
  needed(node: NodeId): string;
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
  /** True once every member has responded or had time to, so that the first verdict isn't a guess. */
  isReady(at: Ms): boolean;
  /** @returns the events since the last evaluation; empty if nothing changed */
  evaluate(at: Instant, liveness: (node: NodeId) => NodeLiveness): EventDraft[];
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

const FIRST_SNAPSHOT_MS = 3000;
const NO_NUMBERS = {
  observedAt: null,
  commit: null,
  headings: null,
  members: [],
  peers: [],
  groups: null,
  consumers: null,
} as const;

/** Outcomes with a constant error text, which can be part of the status. Other texts contain elapsed times. */
const VERBATIM: readonly ProbeAnswer['outcome'][] = ['http-status', 'tls'];
const DENIED: readonly number[] = [401, 403];

type Read = Pick<Reading, 'error' | 'isDenied' | 'fields'>;

/** Reads a response body, using the adapter's rules. */
const readBody = (
  endpoint: Endpoint | undefined,
  rules: Rules,
  bytes: Uint8Array,
  { node, known }: { readonly node: NodeId; readonly known: Reading['fields'] },
): Read => {
  const body = bodyOf(endpoint?.parse ?? 'json', bytes, rules);
  if (body === null) return { error: 'unreadable', isDenied: false, fields: {} };
  const error = listError(rules, body);
  if (error !== null) return { error, isDenied: true, fields: {} };
  const fields = evaluateAll(rules, body, node, known);
  return typeof fields.denial === 'string'
    ? { error: fields.denial, isDenied: true, fields: {} }
    : { error, isDenied: false, fields };
};

/** Converts a probe result to a reading. */
const readingOf = (
  adapter: Adapter,
  endpoint: string,
  spec: ProbeSpec,
  answer: ProbeAnswer,
  { reported, bodies }: { readonly reported: Reading['fields']; readonly bodies: RepeatedBodies<Read> },
): Reading => {
  const { monoAt: observedAt, rttMs } = answer;
  const base = { node: spec.node, endpoint, sentAt: observedAt - (rttMs ?? 0), observedAt, fields: {} };
  const rules = adapter.fields[endpoint];
  const isOptional = adapter.endpoints[endpoint]?.optional === true;
  if (answer.outcome !== 'ok' || answer.body === null || rules === undefined)
    return {
      ...base,
      error: VERBATIM.includes(answer.outcome) ? (answer.error ?? answer.outcome) : answer.outcome,
      isDenied:
        !isOptional &&
        (answer.outcome === 'tls' ||
          (answer.status !== null &&
            [...DENIED, ...(adapter.deniedStatus ?? [])].includes(answer.status) &&
            adapter.endpoints[endpoint]?.ofLeader !== true)),
    };
  const { body } = answer;
  const known = { ...reported, cluster: spec.job, httpStatus: answer.status, url: spec.url };
  const read = (): Read => readBody(adapter.endpoints[endpoint], rules, body, { node: spec.node, known });
  // A refusal also depends on earlier responses.
  const isRepeatable = 'groups' in rules && !('refusal' in rules);
  return { ...base, ...(isRepeatable ? bodies.of(endpoint, body, read) : read()) };
};

const reportOf = ({ observedAt, fields }: Reading): SelfReport => {
  const { machineUptimeMs, longestPauseMs, storageError } = fields;
  return {
    at: observedAt,
    machineUptimeMs: typeof machineUptimeMs === 'number' ? machineUptimeMs : null,
    longestPauseMs: typeof longestPauseMs === 'number' ? longestPauseMs : null,
    storageError: typeof storageError === 'string' ? storageError : null,
  };
};

const plainMembers = (
  { members }: ClusterPlan,
  liveness: (node: NodeId) => NodeLiveness,
): readonly PlainMember[] =>
  members.map(({ node, labels, readError }) => {
    const { state, withheld, silentSince = null, isMaintained, condition } = liveness(node);
    return { node, labels, state: withheld ? 'up' : state, silentSince, readError, isMaintained, condition };
  });

/** How long a report about the whole cluster counts as current, even if the next one fails. */
const currentMs = (endpoint: Endpoint | undefined): Ms =>
  endpoint === undefined ? 0 : 2 * endpoint.intervalMs + endpoint.timeoutMs;

/** The endpoints that report a field, besides the members' own status. */
const endpointsWith = (adapter: Adapter, field: string): string[] =>
  Object.keys(adapter.fields).filter(
    (endpoint) => endpoint !== statementEndpoint(adapter) && field in (adapter.fields[endpoint] ?? {}),
  );

/** How long the reports with a field count as current. */
const fieldCurrentMs = (adapter: Adapter, field: string): Ms =>
  Math.max(0, ...endpointsWith(adapter, field).map((endpoint) => currentMs(adapter.endpoints[endpoint])));

const createMemory = (
  cluster: string,
  adapter: Adapter | null,
  restored: ClusterStatus | null,
): GroupMemory => ({
  identity:
    adapter === null ? null : createIdentity(adapter, restored?.system === adapter.id ? restored : null),
  leaderChanges: createLeaderChanges(restored),
  departures: createDepartures(),
  recovery: createRecovery(
    new Map(
      Object.entries(adapter?.fields ?? {}).flatMap(([name, rules]) =>
        'lacksReplicas' in rules ? [[name, currentMs(adapter?.endpoints[name])]] : [],
      ),
    ),
  ),
  consumers: createConsumerGroups(adapter === null ? 0 : fieldCurrentMs(adapter, 'consumerGroups')),
  elections: createUncleanElections(cluster, adapter?.groups ?? 'partition'),
  metrics: createMemberMetrics((endpoint) => currentMs(adapter?.endpoints[endpoint])),
});

const createPlain = (plan: ClusterPlan, restored: ClusterStatus | null): Group => {
  let status = restored;
  /** They only depend on the plan. Thousands of them are compared quickly if they stay the same object. */
  let members: ClusterStatus['members'] | null = null;
  let unreadable = 0;
  return {
    plan,
    memory: createMemory(plan.id, null, null),
    read: () => false,
    known: () => ({}),
    needed: () => '',
    startedAt: () => null,
    report: () => null,
    listed: () => null,
    endpoints: { statement: null, later: [], peers: [], lists: [] },
    peersHear: () => false,
    isReady: () => true,
    evaluate: ({ wall }, liveness) => {
      const judged = plainGroup(plan.id, plan.system, plainMembers(plan, liveness), status, wall);
      const unread = unreadableIn(judged, liveness);
      unreadable = unread.length;
      const next = {
        ...withReasons(judged, unread, liveness, status, wall),
        members: (members ??= judged.members),
      };
      const drafts = transitions(status, next);
      status = next;
      return drafts;
    },
    status: () => status,
    groups: () => null,
    consumers: () => [],
    metrics: () => [],
    numbers: () => NO_NUMBERS,
    outlook: () => null,
    alarms: () => [],
    unreadable: () => unreadable,
    leaderChanges: () => 0,
    uncleanElections: () => null,
    isElecting: () => false,
  };
};

/** Adds where the new leader's term began in the log. */
const withCommitIndex =
  (commitIndex: string | null) =>
  (draft: EventDraft): EventDraft =>
    draft.kind === 'leader.elected' ? { ...draft, detail: { ...draft.detail, commitIndex } } : draft;

const commitEvent = (cluster: string, isResumed: boolean, index: string | null): EventDraft => {
  const kind = isResumed ? 'commit.resumed' : 'commit.stalled';
  return {
    kind,
    severity: isResumed ? 'info' : 'warning',
    cluster,
    node: null,
    title: message(kind, { cluster }),
    detail: { index },
  };
};

const leaderOf = ({ leader }: ClusterStatus): NodeId | null => (leader?.state === 'one' ? leader.node : null);

/** @param ahead how far the wall clock, on which a snapshot shows its times, is ahead of the monotonic one */
const logsOf = ({ status, members }: ClusterSnapshot, ahead: Ms): MemberLog[] => {
  const roles = new Map(status.members.map(({ node, role }) => [node, role]));
  return members.map((member) => ({
    ...member,
    role: roles.get(member.node) ?? 'unknown',
    observedAt: member.observedAt === null ? null : member.observedAt - ahead,
  }));
};

/** The endpoints that report replication groups. */
const groupEndpoints = (adapter: Adapter): readonly Endpoint[] =>
  Object.entries(adapter.fields).flatMap(([name, rules]) =>
    'groups' in rules || 'groupsTotal' in rules || 'groupsInCluster' in rules
      ? (adapter.endpoints[name] ?? [])
      : [],
  );

/** The endpoints that alone report on the data of the whole cluster, and how long their readings are current. */
const dataEndpoints = (adapter: Adapter): ReadonlyMap<string, Ms> =>
  new Map(
    Object.entries(adapter.endpoints)
      .filter(([, { ofCluster, optional }]) => ofCluster === true && optional !== true)
      .filter(
        ([name, endpoint]) =>
          groupEndpoints(adapter).includes(endpoint) || endpointsWith(adapter, 'alarms').includes(name),
      )
      .map(([name, endpoint]) => [name, currentMs(endpoint)]),
  );

/** The endpoints at which any member reports on the data. */
const sharedEndpoints = (adapter: Adapter): readonly string[] =>
  adapter.groupMajorities === undefined ? [] : endpointsWith(adapter, 'groups');

/** What a member is called in a plan. Before it had a name, it went by its id. */
export const nameIn = ({ members }: ClusterPlan, node: NodeId): NodeId =>
  (members.find((member) => member.node === node) ?? members.find(({ names }) => names.includes(node)))
    ?.node ?? node;

const createView = (plan: ClusterPlan, adapter: Adapter, restored: ClusterStatus | null): ClusterView => {
  // Consumers aren't members.
  const ofConsumers = endpointsWith(adapter, 'consumerGroups');
  const staleMs = Object.fromEntries(
    Object.keys(adapter.fields)
      .filter((endpoint) => !ofConsumers.includes(endpoint))
      .map((endpoint) => {
        const { intervalMs = 0, timeoutMs = 0 } = adapter.endpoints[endpoint] ?? {};
        return [endpoint, intervalMs + timeoutMs];
      }),
  );
  const status = adapter.endpoints[statementEndpoint(adapter) ?? ''];
  return createClusterView({
    id: plan.id,
    name: plan.id,
    system: plan.system,
    protocol: adapter.protocol,
    termKind: adapter.termKind,
    leadership: adapter.leadership,
    electionTimeoutMs: plan.electionTimeoutMs,
    staleMs,
    slowestMs: status?.isSlow === true ? status.timeoutMs : undefined,
    peerSilenceMs: adapter.peerSilenceMs,
    groups: adapter.groups,
    groupMajorities: adapter.groupMajorities,
    areGroupsWhole: groupEndpoints(adapter).some(({ ofCluster }) => ofCluster === true),
    ofCluster: Object.keys(adapter.endpoints).filter((name) => adapter.endpoints[name]?.ofCluster === true),
    hasReplicaSets: endpointsWith(adapter, 'replicaSets').length > 0,
    groupsMs: Math.max(0, ...groupEndpoints(adapter).map(currentMs)),
    logUnit: adapter.logUnit ?? 'entry',
    indexPerTerm: adapter.indexPerTerm ?? false,
    listsConnected: adapter.listsConnected ?? false,
    members: plan.members,
    isListed: reportsMembers(adapter),
    restored,
  });
};

/**
 * @param restored the status before this monitor restarted
 * @param madeAt the current monotonic time
 * @param before the same cluster before its plan changed
 * @param remembered the status that has its members and identity, if `restored` was made without it
 */
export const createGroup = (
  plan: ClusterPlan,
  restored: ClusterStatus | null,
  madeAt: Ms,
  before: Group | null = null,
  remembered: ClusterStatus | null = restored,
): Group => {
  const { adapter } = plan;
  if (adapter === null) return createPlain(plan, restored);
  const statement = statementEndpoint(adapter) ?? null;
  const view = createView(plan, adapter, remembered);
  const memory =
    before?.plan.adapter === adapter ? before.memory : createMemory(plan.id, adapter, remembered);
  const blindSpots = createBlindSpots(dataEndpoints(adapter), sharedEndpoints(adapter));
  const { consumers, elections, departures, metrics, identity, leaderChanges, recovery } = memory;
  const needs = neededFields(adapter);
  const needed = (node: NodeId): string => needs.map((name) => String(view.known(node)[name] ?? '')).join('');
  const responded = new Set<NodeId>();
  /** Members that have yet to be asked for the replication groups that only they report. */
  const unasked = new Set(adapter.groupMajorities === 'held' ? plan.members.map(({ node }) => node) : []);
  const bodies = createRepeatedBodies<Read>(plan.members.length);
  /** What each endpoint last returned about the leader, by probe. */
  const claims = new Map<string, string>();
  const reports = new Map<NodeId, SelfReport>();
  const formerLeaders = createFormerLeaders({
    cluster: plan.id,
    rule: POLICIES[adapter.leadership].rule,
    logUnit: adapter.logUnit ?? 'entry',
    indexPerTerm: adapter.indexPerTerm ?? false,
    electionTimeoutMs: plan.electionTimeoutMs,
  });
  let status = restored;
  let snapshot: ClusterSnapshot | null = null;
  let evaluatedAt: Instant = { mono: madeAt, wall: madeAt };
  /** The last known summary of its replication groups. */
  let lastGroups: GroupsSummary | null = null;
  let leadership = restored?.leader ?? null;
  let unreadable = 0;
  /** The commit index at which writes got stuck; null: they aren't. */
  let stuckAt: string | null = null;
  /** Whether the cluster has a quorum, and we know which members it needs. */
  const hasQuorum = adapter.leadership !== 'none' && adapter.leadership !== 'coordinator';
  return {
    plan,
    memory,
    read: (spec, answer) => {
      if (spec.endpoint === 'liveness' && answer.outcome === 'refused')
        leaderChanges.stopped(spec.node, answer.monoAt);
      if (spec.reads === null) return false;
      const isStatement = spec.reads === statement;
      const isLater = isDependent(adapter, spec.reads);
      const reading = readingOf(adapter, spec.reads, spec, answer, {
        reported: view.known(spec.node),
        bodies,
      });
      view.read(reading);
      recovery.take(reading, isStatement || spec.endpoint === 'liveness');
      if (adapter.fields[spec.reads]?.groups !== undefined) unasked.delete(spec.node);
      for (const part of [consumers, elections, departures, metrics, blindSpots]) part.take(reading);
      if (
        isLater ||
        (isStatement && needed(spec.node) === '') ||
        adapter.endpoints[spec.reads]?.insteadOf === statement
      )
        responded.add(spec.node);
      if (isStatement && reading.error === null) reports.set(spec.node, reportOf(reading));
      if ((!isStatement && !isLater) || reading.error !== null) return false;
      const { role, leader, term, termMinor } = reading.fields;
      const claim = JSON.stringify([role, leader, term, termMinor]);
      const isNews = claims.get(spec.key) !== claim;
      claims.set(spec.key, claim);
      return isNews;
    },
    known: view.known,
    needed,
    startedAt: (node) => {
      const { startedAt } = view.known(node);
      return typeof startedAt === 'number' ? startedAt : null;
    },
    report: (node) => reports.get(node) ?? null,
    listed: view.listed,
    endpoints: {
      statement,
      later: Object.keys(adapter.endpoints).filter((endpoint) => isDependent(adapter, endpoint)),
      peers: endpointsWith(adapter, 'peers'),
      lists: endpointsWith(adapter, 'members'),
    },
    peersHear: (node, at, silentMs, refuses) =>
      !(refuses && adapter.joinsClosed === true) && view.peersHear(node, at, silentMs),
    isReady: (at) =>
      (responded.size >= plan.members.length && unasked.size === 0) || at - madeAt >= FIRST_SNAPSHOT_MS,
    evaluate: ({ mono, wall }, liveness) => {
      snapshot = view.evaluate(mono, liveness, wall);
      if (!hasQuorum)
        snapshot = {
          ...snapshot,
          status: leaderlessStatus(snapshot, plainMembers(plan, liveness), status, wall),
        };
      const stateOf = (node: NodeId): NodeState => liveness(node).state;
      for (const { node } of plan.members) if (stateOf(node) === 'down') recovery.noteAbsence(node, mono);
      const corrected = withWrites(snapshot.status, snapshot.writes, snapshot.groups);
      snapshot = { ...snapshot, status: withMaintenance(withReach(corrected, stateOf), liveness) };
      if (adapter.forgets === true)
        snapshot = {
          ...snapshot,
          status: withDropped(snapshot.status, plan.members, snapshot.evidence.fresh, view.known, liveness),
        };
      const unread = unreadableIn(snapshot.status, liveness);
      unreadable = unread.length;
      const known = identity?.follow(snapshot.status, snapshot.evidence, liveness, mono);
      const judged = blindSpots.follow(known?.status ?? snapshot.status, mono);
      snapshot = { ...snapshot, status: withReasons(judged, unread, liveness, status, wall) };
      const index = snapshot.commit?.index ?? null;
      const changes = transitions(status, snapshot.status, stateOf, leadership, (node) => nameIn(plan, node));
      const drafts = leaderChanges.follow(changes, snapshot.status, mono).map(withCommitIndex(index));
      leadership = knownLeadership(leadership, snapshot.status, stateOf);
      // Writes that failed, or members that don't respond, don't show that the cluster is committing again.
      const isResumed = stuckAt !== null && !snapshot.stalled && index !== null && index !== stuckAt;
      if (status !== null && (isResumed || (snapshot.stalled && stuckAt === null))) {
        stuckAt = isResumed ? null : index;
        drafts.unshift(commitEvent(plan.id, isResumed, index));
      }
      drafts.unshift(
        ...formerLeaders.follow(leaderOf(snapshot.status), logsOf(snapshot, wall - mono), mono),
        ...groupEvents(plan.id, lastGroups, snapshot.groups),
        ...elections.events(),
        ...(known?.events ?? []),
      );
      lastGroups = snapshot.groups ?? lastGroups;
      status = snapshot.status;
      evaluatedAt = { mono, wall };
      return drafts;
    },
    status: () => status,
    groups: view.groups,
    consumers: () => consumers.all(evaluatedAt.mono),
    metrics: () => metrics.all(evaluatedAt.mono).filter(({ node }) => !view.isRejected(node)),
    numbers: () =>
      snapshot === null
        ? NO_NUMBERS
        : {
            observedAt: snapshot.observedAt,
            commit: snapshot.commit,
            headings: hasQuorum && adapter.leadership !== 'component' ? snapshot.headings : null,
            members: snapshot.members,
            peers: snapshot.peers,
            groups: snapshot.groups,
            consumers: consumers.summary(evaluatedAt),
          },
    outlook: () => snapshot?.outlook ?? null,
    alarms: () => snapshot?.alarms ?? [],
    unreadable: () => unreadable,
    leaderChanges: leaderChanges.total,
    uncleanElections: elections.total,
    isElecting: () =>
      snapshot !== null &&
      snapshot.status.leader !== null &&
      snapshot.status.leader.state !== 'one' &&
      (snapshot.status.quorum?.margin.optimistic ?? -1) >= 0,
  };
};
