import type { BrokenLink, ClusterState, ClusterStatus, MemberStatus } from '#lib/events/projection.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { LogUnit, NodeId, Protocol, QuorumRule } from '#lib/model/clusters/node.ts';
import type { OutsideSource } from '#lib/model/clusters/pod.ts';
import { isPeers } from '#lib/model/clusters/reading.ts';
import type { MemberSeen, Reading } from '#lib/model/clusters/reading.ts';
import type { GroupUnit } from '#lib/model/clusters/replication-group.ts';
import { sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Adapter } from '../readings/adapter.ts';
import { createMemberReports } from './member-reports.ts';
import type { MemberReports } from './member-reports.ts';
import { membershipOf } from '../readings/statement.ts';
import type { Statement } from '../readings/statement.ts';
import { createUnseenWrites } from './clients/unseen-writes.ts';
import { headingsOf } from './headings.ts';
import type { Headings } from './headings.ts';
import type { Leadership } from './leader/claims.ts';
import { POLICIES } from './leader/leadership-policy.ts';
import type { LeadershipPolicy } from '#lib/consensus/readings/adapter.ts';
import { withOutsideMaster } from './leader/outside-master.ts';
import { createTenure } from './leader/tenure.ts';
import { createLinkMemory } from './links.ts';
import { correctLiveness } from './liveness.ts';
import type { NodeLiveness } from './liveness.ts';
import { standsOut } from './log/beside-leader.ts';
import { createLatencies, createStalls } from './log/latencies.ts';
import { createMemberNumbers } from './log/member-numbers.ts';
import type { MemberIndexes, PeerLiveness } from './log/member-numbers.ts';
import type { Commit } from './log/progress.ts';
import type { IdentityEvidence } from './members/identity.ts';
import { createMembership } from './members/membership.ts';
import { areMissing, provesLife, witnessesOf } from './members/proof-of-life.ts';
import { marginWith } from './outlook.ts';
import type { Outlook } from './outlook.ts';
import { createReplicaSets } from './partitions/replica-sets.ts';
import { createReplicationGroups } from './partitions/replication-groups.ts';
import type {
  GroupsPage,
  GroupsQuery,
  GroupsSummary,
  ReplicationGroups,
} from './partitions/replication-groups.ts';
import { joiningIn, mutualLinks } from './quorum/component.ts';
import { createGroupQuorum } from './quorum/group-quorum.ts';
import type { GroupQuorumInput, Writes } from './quorum/group-quorum.ts';
import { quorumSizeOf } from './quorum/quorum.ts';
import { createReplicaNeeds, createUnmonitoredVoters } from './quorum/required.ts';
import { stoppedWriters } from './quorum/write-limits.ts';
import { writeRulesOf } from './quorum/write-rules.ts';
import { createTraffic } from './traffic/traffic.ts';
import type { Traffic } from './traffic/traffic.ts';

export interface ViewMember {
  readonly node: NodeId;
  readonly zone: string | null;
  /** `host:port`; null if unknown. */
  readonly address: string | null;
  /** Names that other members may use for it. */
  readonly names: readonly string[];
  /** The same for a configured member, including addresses. */
  readonly aliases?: readonly string[] | undefined;
  /** How many replicas its operator makes a write wait for. Absent: it doesn't say. */
  readonly replicasNeeded?: number | undefined;
  /** Its operator has it receive from another cluster. */
  readonly outsideSource?: OutsideSource | undefined;
}

export interface ViewOptions {
  readonly id: string;
  readonly name: string;
  readonly system: string;
  readonly protocol: Protocol;
  readonly termKind: Term['kind'];
  readonly leadership: LeadershipPolicy;
  readonly electionTimeoutMs: Ms;
  /** How long a response counts as current, by endpoint in the adapter's order: polling interval plus timeout. */
  readonly staleMs: Readonly<Record<string, Ms>>;
  /** The longest that a member's status takes unless it was suspended. Absent: a second. */
  readonly slowestMs?: Ms | undefined;
  /** How long a member may keep reporting a stopped peer as up. */
  readonly peerSilenceMs: Ms;
  readonly timesPeers?: boolean;
  /** Whether the log of the leader grows steadily only while clients reach it. */
  readonly logShowsClients?: boolean;
  readonly groups?: GroupUnit | undefined;
  readonly groupMajorities?: Adapter['groupMajorities'] | undefined;
  readonly groupsNeedCopy?: boolean;
  /** Whether each member counts the replication groups of the whole cluster. */
  readonly areGroupsWhole?: boolean;
  /** How long reports about replication groups count as current. */
  readonly groupsMs?: Ms;
  /** Endpoints at which one member is asked at a time. */
  readonly ofCluster?: readonly string[];
  /** Whether members report which replicas are in sync. */
  readonly hasReplicaSets?: boolean;
  /** Absent: entries. */
  readonly logUnit?: LogUnit;
  /** Whether log indexes begin again in every term. */
  readonly indexPerTerm?: boolean;
  /** Whether members list only the peers that they are connected to. */
  readonly listsConnected?: boolean;
  readonly listsNeighbors?: boolean;
  readonly statesBeside?: Adapter['statesBeside'] | undefined;
  /** Whether a member with closed ports takes no part, even if it still reports over an old connection. */
  readonly joinsClosed?: boolean;
  readonly members: readonly ViewMember[];
  /** Whether members report who belongs to the group. Absent: they may. */
  readonly isListed?: boolean;
  /** The status before this monitor restarted. */
  readonly restored: ClusterStatus | null;
}

/** What changes all the time in a healthy cluster. Times are by the wall clock. */
export interface Measures {
  readonly observedAt: Ms | null;
  readonly commit: Commit | null;
  readonly stalled: boolean;
  readonly traffic: Traffic;
  readonly members: readonly MemberIndexes[];
  readonly peers: readonly PeerLiveness[];
  readonly headings: Headings;
  /** The cluster's replication groups; null: it has none, or none were reported yet. */
  readonly groups: GroupsSummary | null;
}

export interface ClusterSnapshot extends Measures {
  /** The same at a later time, as long as no member's state has changed. */
  readonly measure: (now: Ms, wall: Ms) => Measures;
  readonly cluster: ClusterState;
  /** Whether the cluster has a quorum, and we know which members it needs. */
  readonly hasQuorum: boolean;
  /** Also where no member leads: then it stands for the primary component. */
  readonly leader: Leadership;
  /** The last member that was known to lead. */
  readonly lastLeader: NodeId | null;
  /** Whether it can't be read, but its followers show that clients write to it. */
  readonly hasUnseenWrites: boolean;
  /** The detector's verdicts, except that members that are joining are recovering. */
  readonly liveness: (node: NodeId) => NodeLiveness;
  /** Members that have reported another membership for two election timeouts, which no majority confirms. */
  readonly dissenters: readonly NodeId[];
  /** Voters that were added, but have never run. */
  readonly unstarted: readonly NodeId[];
  /** Members that their peers have just lost, and that haven't reported since. They aren't suspect yet. */
  readonly missed: readonly NodeId[];
  /** How many voters have been read at least once. */
  readonly everRead: number;
  readonly evidence: IdentityEvidence;
  /** How old the numbers in a member's response may be when it arrives. */
  readonly readingMs: Ms;
  /** The members whose disks are slow or stall, and those whose clients wait long. */
  readonly slow: Readonly<Record<'disks' | 'stalls' | 'requests', readonly NodeId[]>>;
  readonly writes: Writes;
  readonly outlook: Outlook;
  /** There has been no leader for two election timeouts. */
  readonly leaderless: boolean;
  /** At least how many members aren't monitored. */
  readonly unmonitored: number;
  /** Alarms that members report. */
  readonly alarms: readonly string[];
}

/** The view of one group: takes readings of its members and returns snapshots. Doesn't read the clock itself. */
export interface ClusterView {
  /** @returns whether it may change the verdict even if it says the same as the last one */
  read(reading: Reading): boolean;
  /** Only renews the time of a member's last reading, if nothing follows the measures of this one. @returns whether it did */
  renew(reading: Reading): boolean;
  readonly freshUntil: MemberReports['freshUntil'];
  /** Takes what a client check has learned of a member's other clients. */
  readonly readTraffic: ReturnType<typeof createTraffic>['take'];
  /** The latest values from a member's endpoints. The rules of one endpoint may need those of another. */
  known(node: NodeId): Fields;
  /**
   * Whether any voter still hears a node that we don't. A single voter is enough, but its report
   * counts only if it had time to notice a failure.
   * @param refuses whether its port is closed
   */
  peersHear(node: NodeId, now: Ms, silentMs: Ms, refuses?: boolean): boolean;
  /** Whether voters have reported since `heardAt` that they don't hear a node, and none that it does. */
  peersMiss(node: NodeId, now: Ms, heardAt: Ms): boolean;
  /** The member list that a majority of its voters agrees on; null if there is none. */
  listed(): readonly MemberSeen[] | null;
  groups(query: GroupsQuery): GroupsPage | null;
  /** Whether a member's reports don't count, because it belongs to another group for example. */
  isRejected(node: NodeId): boolean;
  /** Stops expecting the voters that aren't monitored and are gone. @returns how many they are */
  acceptSize(): number;
  /** @param wall the current wall-clock time, for display only; `now` and the readings use the monotonic clock */
  evaluate(now: Ms, liveness: (node: NodeId) => NodeLiveness, wall?: Ms): ClusterSnapshot;
}

const joiningNow = (reports: MemberReports, options: ViewOptions, now: Ms): ReadonlySet<NodeId> =>
  QUORUM[POLICIES[options.leadership].rule].isByView
    ? joiningIn(
        reports.fresh(now, () => true),
        options.members.flatMap(({ node }) => (reports.readError(node) === 'refused' ? node : [])),
        (statement, node) => provesLife(statement, node, reports.reportedAt(node) ?? -Infinity, options),
      )
    : new Set();

const hiddenFromUs = (node: NodeId): BrokenLink => ({ from: node, to: 'monitor', by: 'monitor' });

/**
 * Whether a member follows the leader in its term, or is in the same component; null: it doesn't report whom it follows.
 * Candidates follow nobody.
 */
const agreesOn = (
  { followsUnknown, leader, role, term }: Statement,
  found: Leadership,
  rule: QuorumRule,
): boolean | null => {
  if (QUORUM[rule].isByView) return role !== 'candidate' && sameTerm(term, found.term);
  return followsUnknown || (leader === null && term === null && role !== 'candidate')
    ? null
    : leader === found.node && sameTerm(term, found.term);
};

/**
 * Adds the members that aren't in the same component. If it contains one that we don't know, any of the others may be
 * that one.
 */
const withAbsent = (
  reading: Reading,
  members: readonly ViewMember[],
  resolve: (id: string) => NodeId,
): Reading => {
  const { peers } = reading.fields;
  if (!isPeers(peers)) return reading;
  const heard = new Set(peers.map(({ id }) => resolve(id)));
  const isKnown = [...heard].every((node) => members.some((member) => member.node === node));
  const absent = members.filter(({ node }) => isKnown && node !== reading.node && !heard.has(node));
  return {
    ...reading,
    fields: {
      ...reading.fields,
      peers: [
        ...peers.filter(({ id }) => resolve(id) !== reading.node),
        ...absent.map(({ node }) => ({ id: node, up: false, lastHeardMs: null, rttMs: null, rtts: null })),
      ],
    },
  };
};

/** Whether no member leads even if all is well. Without a quorum they don't report that, but one may have led before. */
const hasNoLeader = (
  { state, node }: Leadership,
  fresh: readonly Statement[],
  last: object | null,
  { leadership }: ViewOptions,
): boolean =>
  !POLICIES[leadership].hasLeader ||
  (QUORUM[POLICIES[leadership].rule].hasLeader === 'sometimes' &&
    node === null &&
    (state === 'one' || (last === null && fresh.every(({ role }) => role !== 'follower'))));

/** What is shown of a member that is joining, as its role in its own system. */
export const JOINING = 'joining';

const memberStatus = (
  node: NodeId,
  stated: Statement | undefined,
  found: Leadership,
  isJoining: boolean,
  rule: QuorumRule,
): Omit<MemberStatus, 'membership' | 'readError'> => ({
  node,
  role: stated?.role ?? (isJoining ? 'learner' : 'unknown'),
  nativeRole: stated?.nativeRole ?? (isJoining ? JOINING : null),
  term: stated?.term ?? null,
  leader: stated?.leader ?? null,
  ...(stated?.source !== undefined && { source: stated.source }),
  agrees: stated === undefined || found.state !== 'one' ? null : agreesOn(stated, found, rule),
});

const replicationOf = ({ groups, areGroupsWhole, staleMs }: ViewOptions, resolve: (id: string) => NodeId) =>
  groups === undefined
    ? null
    : createReplicationGroups(groups, Math.max(...Object.values(staleMs)), resolve, areGroupsWhole);

const replicaSetsOf = (
  { leadership, groups, members, groupsMs = Infinity, hasReplicaSets = false }: ViewOptions,
  resolve: (id: string) => NodeId,
) =>
  POLICIES[leadership].hasOtherReplicas && groups === 'partition'
    ? createReplicaSets(resolve, new Set(members.map(({ node }) => node)), groupsMs, hasReplicaSets)
    : null;

/** Older reports say nothing about what has happened since. */
const currentGroups = (
  summary: GroupsSummary | null,
  now: Ms,
  { groupsMs = Infinity }: ViewOptions,
): GroupsSummary | null => (summary !== null && now - summary.observedAt <= groupsMs ? summary : null);

const groupsOutlook = (
  replication: ReplicationGroups | null,
  now: Ms,
  { groups: unit, groupsMs = Infinity, areGroupsWhole, groupMajorities }: ViewOptions,
): Outlook['groups'] => {
  if (replication === null || unit === undefined) return null;
  const at = replication.reportedAt();
  const isDivided = areGroupsWhole !== true && groupMajorities !== 'listed';
  return {
    unit,
    reportedAt: now - at < groupsMs ? at : null,
    placements: replication.placements,
    lacksReportOf: (node) => isDivided && now - replication.reportedBy(node) >= groupsMs,
  };
};

const latestOf = (statements: readonly Statement[]): Ms | null =>
  statements.length === 0 ? null : Math.max(...statements.map(({ observedAt }) => observedAt));

const laterBy =
  (ms: Ms) =>
  <T extends { readonly observedAt: Ms | null }>(seen: T): T =>
    seen.observedAt === null ? seen : { ...seen, observedAt: seen.observedAt + ms };

/** The measures of which each value counts, and not only the latest. */
const FOLLOWED = ['done', 'waiting', 'pending', 'fsync', 'syncMs', 'requestMs'] as const;

/** The part of an evaluation that its measures refer to. */
interface Standing extends Pick<Parameters<typeof headingsOf>[0], 'members' | 'margin' | 'voters' | 'alive'> {
  readonly leader: Leadership;
  readonly ids: readonly NodeId[];
  /** Whether a member is alive, and one of ours. */
  readonly counts: (node: NodeId) => boolean;
}

export const createClusterView = (options: ViewOptions): ClusterView => {
  const { resolve, rule } = POLICIES[options.leadership];
  const tenure = createTenure(options.restored?.leader ?? null);
  const reports = createMemberReports(options, tenure.leader);
  const numbers = createMemberNumbers(reports, options);
  const syncs = createLatencies('syncMs', options.staleMs);
  const stalls = createStalls();
  const traffic = createTraffic(options.staleMs);
  const requests = createLatencies('requestMs', options.staleMs);
  const links = createLinkMemory(options.listsConnected, options.staleMs);
  const replication = replicationOf(options, reports.resolve);
  const membership = createMembership(
    reports,
    options.members.map(({ node }) => node),
    options.restored,
    rule,
    options.isListed ?? true,
    options.listsNeighbors,
  );
  const zones = new Map(options.members.map(({ node, zone }) => [node, zone]));
  const quorumOf = createGroupQuorum(rule, zones, membership.voterGroups);
  const replicaSets = replicaSetsOf(options, reports.resolve);
  const replicaNeeds = createReplicaNeeds(reports.known, options.members, options.restored);
  const unmonitoredVoters = createUnmonitoredVoters(options.members.length, options.restored);
  const unseen = createUnseenWrites(reports.known);
  const ofOthers = (node: NodeId, now: Ms): readonly Statement[] =>
    reports.fresh(now, (id) => id !== node && membership.roster().voters.includes(id));

  const isOdd = (node: NodeId, fields: Fields): boolean => {
    const leader = tenure.leader()?.node ?? node;
    return leader !== node && standsOut(fields, reports.known(leader), options.statesBeside);
  };

  const measure = (
    { ids, counts, ...standing }: Standing,
    fresh: readonly Statement[],
    now: Ms,
    wall: Ms,
  ): Measures => {
    const shown = laterBy(wall - now);
    const { commit, stalled } = numbers.commit(fresh, now);
    const statedBy = new Map(fresh.map((statement) => [statement.node, statement]));
    const members = numbers.of(ids, statedBy, standing.leader.node).map(shown);
    const peers = numbers.peers(fresh, ids).map(shown);
    const groups = currentGroups(replication?.summary() ?? null, now, options);
    return {
      ...shown({ observedAt: latestOf(fresh) }),
      commit: commit === null ? null : { ...commit, advancedAt: commit.advancedAt + wall - now },
      stalled,
      traffic: traffic.at(now, wall, counts),
      groups: groups === null ? null : shown(groups),
      members,
      peers,
      headings: headingsOf({
        ...standing,
        rule,
        logUnit: options.logUnit,
        lag: Math.max(0, ...members.map((member) => member.lag ?? 0)),
        rttsMs: peers.flatMap((peer) => peer.rttMs ?? []),
        fsyncsMs: members.flatMap((member) => member.performance?.fsyncP99Ms ?? []),
      }),
    };
  };

  return {
    known: reports.known,
    listed: membership.listed,
    readTraffic: traffic.take,
    freshUntil: reports.freshUntil,
    renew: (reading) =>
      FOLLOWED.every((name) => reading.fields[name] == null) &&
      !isOdd(reading.node, reading.fields) &&
      reports.renew(reading),
    read: (raw) => {
      const reading = QUORUM[rule].isByView
        ? withAbsent(raw, options.members, reports.resolve)
        : QUORUM[rule].hasSentinels || QUORUM[rule].isSelfDeclared
          ? withOutsideMaster(raw, options.members, reports)
          : raw;
      const wasFresh = reports.isFresh(reading.node, reading.endpoint, reading.observedAt);
      if (!reports.take(reading)) return false;
      for (const part of [numbers, syncs, requests]) part.take(reading);
      replication?.take(reading);
      replicaSets?.take(reading);
      links.read(reading, reports.resolve);
      return [
        stalls.take(reading),
        traffic.take(reading),
        !wasFresh,
        isOdd(reading.node, reports.known(reading.node)),
      ].includes(true);
    },
    peersHear: (node, now, silentMs, refuses) =>
      (refuses !== true && unseen.goOnAt(node, now)) ||
      witnessesOf(ofOthers(node, now), node, now - silentMs).some((statement) =>
        provesLife(statement, node, now - silentMs, options, refuses),
      ),
    peersMiss: (node, now, heardAt) => areMissing(ofOthers(node, now), node, heardAt),
    groups: (query) => replication?.page(query) ?? null,
    isRejected: reports.isRejected,
    acceptSize: unmonitoredVoters.accept,
    evaluate: (now, detected, wall = now) => {
      const joining = joiningNow(reports, options, now);
      const liveness = (node: NodeId): NodeLiveness =>
        joining.has(node) ? { ...detected(node), state: 'recovering' } : detected(node);
      const reportedAt = new Map(
        reports
          .fresh(now, () => options.joinsClosed !== true)
          .map(({ node, observedAt }) => [node, observedAt + wall - now]),
      );
      const { isAlive, stateOf } = correctLiveness(liveness, reportedAt);
      const fresh = reports.fresh(now, isAlive);
      const dissent = membership.follow(fresh, now);
      const [roster, unstarted] = [membership.roster(), membership.unstarted()];
      const ids = [...new Set([...roster.voters, ...roster.learners])];
      const statedBy = new Map(fresh.map((statement) => [statement.node, statement]));
      const {
        broken: reported,
        unconfirmed,
        missed,
      } = links.at(
        now,
        (node) => isAlive(node) && ids.includes(node) && !reports.isRejected(node),
        (node) => ['suspect', 'down'].includes(detected(node).state),
        reports.reportedAt,
      );
      const broken = QUORUM[rule].isByView ? mutualLinks(reported) : reported;
      const required = { ...replicaNeeds.follow(fresh), ...unmonitoredVoters.follow(fresh, now) };
      const rules = writeRulesOf(reports, fresh, roster.voters, replicaNeeds.neededBy);
      const voters = [...roster.voters, ...rules.unlisted];
      const found = resolve({
        fresh,
        voters,
        quorumSize: quorumSizeOf(voters.length, membership.voterGroups()),
        isAlive,
        last: tenure.leader(),
      });
      if (options.groupMajorities === 'held') replication?.lose((node) => stateOf(node) === 'down');
      const groups = currentGroups(replication?.summary() ?? null, now, options);
      const input: GroupQuorumInput = {
        groupsSpare:
          groups !== null && (options.groupMajorities !== undefined || options.groupsNeedCopy === true)
            ? replication?.spare()
            : undefined,
        unmonitoredVoters: required.unmonitoredVoters?.expected,
        rules,
        roster,
        dissent,
        statedBy,
        leader: found,
        broken,
        unconfirmed,
        stateOf: (node) =>
          unstarted.includes(node) ? 'down' : reports.isRejected(node) ? 'unknown' : stateOf(node),
      };
      const votes = quorumOf(input);
      const writes = replicaSets?.limit(votes, stateOf, now) ?? votes;
      const { quorum } = writes;
      const leading = tenure.follow(found, now, wall);
      const lastLeader = tenure.leader()?.node ?? null;
      if (options.logShowsClients === true) unseen.follow(lastLeader, fresh, now);
      const members = ids.map((node): MemberStatus => ({
        ...memberStatus(node, statedBy.get(node), found, joining.has(node), rule),
        membership: membershipOf(roster, node, rule),
        readError: statedBy.has(node) ? reports.denial(node) : reports.readError(node),
      }));
      const withheld = ids.filter((node) => liveness(node).withheld);
      const brokenLinks = [...broken, ...withheld.map(hiddenFromUs)];
      const alarms = [...new Set(fresh.flatMap((statement) => statement.alarms))].sort();
      const unmonitored = Math.max(0, ...fresh.map(({ size }) => (size ?? 0) - ids.length));
      const leaderless = tenure.isLeaderlessFor(2 * options.electionTimeoutMs, now);
      const counts = (node: NodeId): boolean => detected(node).state !== 'down' && !reports.isRejected(node);
      const standing = {
        ids,
        members,
        leader: found,
        margin: quorum.margin,
        voters: voters.length,
        alive: quorum.alive.pessimistic,
        counts,
      };
      const measures = measure(standing, fresh, now, wall);
      return {
        ...measures,
        measure: (later, laterWall) =>
          measure(
            standing,
            reports.fresh(later, (node) => statedBy.has(node)),
            later,
            laterWall,
          ),
        cluster: {
          id: options.id,
          name: options.name,
          system: options.system,
          protocol: options.protocol,
          leader: hasNoLeader(found, fresh, tenure.leader(), options) ? null : leading,
          quorum,
          members,
          brokenLinks,
          ...required,
        },
        hasQuorum: POLICIES[options.leadership].hasKnownVoters,
        leader: found,
        lastLeader,
        hasUnseenWrites: unseen.goOnAt(lastLeader, now),
        liveness,
        dissenters: membership.isDisputedFor(2 * options.electionTimeoutMs, now) ? dissent : [],
        unstarted,
        missed,
        everRead: voters.filter((node) => reports.hasReported(node)).length,
        evidence: {
          fresh,
          foreign: reports.foreign().filter(({ node }) => isAlive(node)),
          roster: membership.confirmed(),
        },
        readingMs: options.slowestMs ?? 0,
        slow: { disks: syncs.slow(now), stalls: stalls.slow(now), requests: requests.slow(now) },
        writes,
        outlook: {
          at: now,
          statedBy,
          isStalled: measures.stalled,
          assumes: rules.assumes,
          marginWith: (...changes) => marginWith(quorumOf, input, ...changes),
          stoppedWriters: (takesPart) => stoppedWriters(quorum, input, takesPart),
          groups: groupsOutlook(replication, now, options),
        },
        leaderless,
        unmonitored,
        alarms,
      };
    },
  };
};
