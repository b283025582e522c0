import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { SelfReport } from '#lib/model/clusters/self-report.ts';
import { CLIENT_TRAFFIC, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import type { Facts } from './findings/facts.ts';
import { explainsGap } from './findings/gaps.ts';
import { findingIn, hasFinding } from './findings/lookup.ts';
import { createMemory } from './group-memory.ts';
import { createHistory } from './history/history.ts';
import { createPlainGroup, plainMembers } from './plain-group.ts';
import { isDependent, reportsSources, statementEndpoint } from './readings/adapter.ts';
import { dataEndpoints, endpointsWith, sharedEndpoints } from './readings/endpoints.ts';
import { readingOf, reportOf } from './readings/reading-of.ts';
import { createHeldStatuses } from './readings/held-statuses.ts';
import type { Read } from './readings/reading-of.ts';
import { createRepeatedBodies } from './readings/repeated-bodies.ts';
import { text } from './readings/statement.ts';
import { lastWorkedAt } from './verdict/outage.ts';
import { isSteady } from './verdict/steady.ts';
import { judge } from './verdict/verdict.ts';
import { createBlindSpots, withUnprovenMargin } from './view/blind-spots.ts';
import { basisOf, seesClients } from './view/clients/basis.ts';
import { createClientChecks, resultOf } from './view/clients/client-checks.ts';
import type { ClientEvidence } from './view/clients/client-checks.ts';
import { isExplained, reportsTrouble } from './view/clients/explained.ts';
import type { ClusterPlan } from './view/cluster-plan.ts';
import { POLICIES } from './view/leader/leadership-policy.ts';
import { withOwnWrites } from './view/leader/split.ts';
import { isSilent } from './view/liveness.ts';
import type { NodeLiveness } from './view/liveness.ts';
import { withDropped } from './view/members/dropped.ts';
import { withWords } from './view/members/own-reports.ts';
import { createNeeds } from './view/needs.ts';
import { createNovelty } from './view/novelty.ts';
import type { Novelty } from './view/novelty.ts';
import { haveTold, standbyOf } from './view/standby.ts';
import { createView } from './view/planned-view.ts';
import { obstacleOf, withoutMembers } from './view/quorum/obstacles.ts';
import type { MemberObstacle } from './view/quorum/obstacles.ts';
import { unreadableIn } from './view/readability.ts';
import { createRefusedLogins } from './view/refused-logins.ts';
import { shownCluster } from './view/shown-cluster.ts';
import type { ClusterSnapshot, Measures } from './view/view.ts';

import { NO_NUMBERS } from './group.ts';
import type { Group } from './group.ts';

const FIRST_SNAPSHOT_MS = 3000;
/** Only reports from well after a member's stop show that it has caught up, even if they say nothing new. */
const RETURN_MS: Ms = 60_000;
const isUndisturbed = ({ state, withheld }: NodeLiveness): boolean => state === 'up' && !withheld;

const isSlowWrite = ({ writeCheck }: ClusterPlan, { endpoint }: ProbeSpec, answer: ProbeAnswer): boolean =>
  endpoint === WRITE_ENDPOINT && (answer.result?.durationMs ?? answer.rttMs ?? 0) > (writeCheck?.slowMs ?? 0);

/** The seeds that a plan replaces with members, and the ids that they have reported. */
const replacedSeeds = (before: Group | null, { areSeeds }: ClusterPlan): Map<NodeId, string | null> =>
  new Map(
    before?.plan.areSeeds === true && areSeeds !== true
      ? before.plan.members.map(({ node }) => [node, text(before.known(node).memberId)])
      : [],
  );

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
  // While discovery has found no member, there are no votes to count.
  if (adapter === null || plan.members.length === 0) return createPlainGroup(plan, restored);
  const statement = statementEndpoint(adapter) ?? null;
  const view = createView(plan, adapter, remembered);
  const memory =
    before?.plan.adapter === adapter ? before.memory : createMemory(plan.id, adapter, remembered);
  const blindSpots = createBlindSpots(
    dataEndpoints(adapter),
    sharedEndpoints(adapter),
    adapter.groupMajorities === 'held',
  );
  const { consumers, elections, departures, gaps, metrics, identity, leaderChanges, recovery } = memory;
  const needs = createNeeds(plan, adapter, view.known);
  const mayBeStandby = reportsSources(adapter);
  let isPrimary: boolean | null = mayBeStandby ? null : true;
  const responded = new Set<NodeId>();
  /** Members that have yet to be asked for the replication groups that only they report. */
  const unasked = new Set(adapter.groupMajorities === 'held' ? plan.members.map(({ node }) => node) : []);
  const bodies = createRepeatedBodies<Read>(plan.members.length);
  /** What each endpoint last returned about the leader, by probe. */
  const claims = new Map<string, string>();
  const reports = new Map<NodeId, SelfReport>();
  let status = restored;
  let snapshot: ClusterSnapshot | null = null;
  let measures: Measures | null = null;
  let measuredAt: Instant = { mono: madeAt, wall: madeAt };
  let isResting = false;
  let unreadable = 0;
  let workedAt: Ms = -Infinity;
  const isSameCheck =
    JSON.stringify(before?.plan.writeCheck) === JSON.stringify(plan.writeCheck) &&
    before?.plan.readIntervalMs === plan.readIntervalMs;
  const clientChecks =
    (isSameCheck ? before?.clientChecks : null) ??
    createClientChecks(plan.writeCheck, before === null ? restored : null, madeAt, plan.readIntervalMs);
  const ids = plan.members.map(({ node }) => node);
  for (const part of [clientChecks, departures, metrics, recovery]) part.keep(ids);
  let clients: ClientEvidence | null = null;
  let repeated: string | null = null;
  const logins = createRefusedLogins(adapter, view.known);
  const noveltyOf = createNovelty(adapter.measures);
  let novelty: Novelty = 'news';
  /** @param isNotable whether a part that follows these readings over time may come to a conclusion */
  const weigh = ({ key }: ProbeSpec, reading: Parameters<typeof noveltyOf>[1], isNotable: boolean): void => {
    novelty = noveltyOf(key, reading);
    if (novelty === 'routine' && isNotable) novelty = 'measure';
  };
  /** @returns whether it may change the verdict even if it says the same as the last one */
  const take = (spec: ProbeSpec, reading: Reading): boolean => {
    recovery.take(reading, spec.reads === statement || spec.endpoint === 'liveness');
    for (const part of [consumers, elections, departures, metrics, blindSpots]) part.take(reading);
    return view.read(reading);
  };
  const held = createHeldStatuses();
  const receiver = plan.members.find(({ outsideSource }) => outsideSource !== undefined);
  /** In a standby that its operator declares, the rules also learn how the member gets the log of the other cluster. */
  const knownOf = (node: NodeId): Reading['fields'] =>
    receiver === undefined
      ? view.known(node)
      : { ...view.known(node), outsideSource: (node === receiver.node && receiver.outsideSource) || 'none' };
  const catchUp = (): void => {
    for (const [spec, answer] of held.take())
      take(
        spec,
        readingOf(adapter, statement ?? '', spec, answer, { reported: () => knownOf(spec.node), bodies }),
      );
  };
  const findObstacle = (node: NodeId): MemberObstacle | null =>
    snapshot === null || clients === null ? 'unread' : obstacleOf(snapshot, view.known, clients, node);
  const history = createHistory(plan, adapter, restored, leaderChanges, {
    status: restored ?? before?.status() ?? null,
    seeds: replacedSeeds(before, plan),
  });
  return {
    plan,
    memory,
    read: (spec, answer, mayWait = false) => {
      if (spec.endpoint === 'liveness' && answer.outcome === 'refused')
        leaderChanges.stopped(spec.node, answer.monoAt);
      if (spec.target.kind === 'client') {
        repeated = clientChecks.take(spec, answer) ? spec.key : null;
        const result = resultOf(answer);
        if (spec.target.write === null) logins.takeCheck(spec, result);
        const hasGap = result !== null && gaps.takeCheck(spec, result, answer.monoAt);
        const takeSeries = (endpoint: string, fields: Reading['fields']): void => {
          const when = { sentAt: answer.monoAt, observedAt: answer.monoAt };
          metrics.take({ node: spec.node, endpoint, ...when, error: null, isDenied: false, fields });
        };
        if (result?.reported !== undefined) takeSeries(spec.endpoint, { ...result.reported });
        // A check that has none ends them, as when a primary has stepped down.
        if (spec.target.write === null && adapter.clients?.hasOwnLogin === true)
          takeSeries(CLIENT_TRAFFIC, result?.traffic?.series ?? {});
        const fields = { waiting: result?.traffic?.waiting ?? null, ...result?.traffic?.counters };
        const isHindered = view.readTraffic({
          node: spec.node,
          endpoint: spec.endpoint,
          observedAt: answer.monoAt,
          fields,
        });
        if (Number(fields.waiting?.length) > 0) repeated = spec.key;
        const error = JSON.stringify({
          ...result,
          durationMs: undefined,
          reported: undefined,
          traffic: undefined,
        });
        const isUsual = result?.outcome === 'ok' && !isSlowWrite(plan, spec, answer);
        weigh(spec, { error, fields, observedAt: answer.monoAt }, hasGap || isHindered || !isUsual);
      }
      if (spec.reads === null || spec.target.kind === 'client') return false;
      const isStatement = spec.reads === statement;
      const isLater = isDependent(adapter, spec.reads);
      /** Otherwise, reading it again later could give other fields. */
      let standsAlone = true;
      const reported = (): Reading['fields'] => {
        standsAlone = false;
        catchUp();
        return knownOf(spec.node);
      };
      const reading = readingOf(adapter, spec.reads, spec, answer, { reported, bodies });
      logins.take(spec, answer, reading);
      const hasGap = gaps.take(spec, reading.error, answer.monoAt);
      repeated = clientChecks.takeHealth(reading) ? spec.key : null;
      weigh(spec, reading, hasGap || repeated !== null);
      const isRoutine =
        mayWait && isStatement && standsAlone && novelty === 'routine' && reading.error === null;
      if (isRoutine && answer.body !== null && view.renew(reading)) held.hold(spec, answer, answer.body);
      else {
        catchUp();
        if (take(spec, reading) && novelty === 'routine') novelty = 'measure';
      }
      if (adapter.fields[spec.reads]?.groups !== undefined) unasked.delete(spec.node);
      if (
        isLater ||
        (isStatement && needs.areEmpty(spec.node)) ||
        adapter.endpoints[spec.reads]?.insteadOf === statement
      )
        responded.add(spec.node);
      if (isStatement && reading.error === null)
        Object.assign(reports.getOrInsert(spec.node, reportOf(reading)), reportOf(reading));
      if ((!isStatement && !isLater) || reading.error !== null || novelty !== 'news') return false;
      const { role, leader, term, termMinor } = reading.fields;
      const claim = JSON.stringify([role, leader, term, termMinor]);
      const isNews = claims.get(spec.key) !== claim;
      claims.set(spec.key, claim);
      return isNews;
    },
    novelty: () => novelty,
    needsRepeat: ({ key }) => key === repeated,
    clientChecks,
    clients: () => clients,
    isPrimary: () => isPrimary,
    obstacleOf: findObstacle,
    known: view.known,
    acceptSize: () => ({ nodes: identity?.acceptSize() ?? [], others: view.acceptSize() }),
    hasOtherNeeds: needs.haveChanged,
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
    peersHear: (node, at, silentMs, refuses) => {
      catchUp();
      return !(refuses && adapter.joinsClosed === true) && view.peersHear(node, at, silentMs, refuses);
    },
    peersMiss: (...question) => {
      catchUp();
      return view.peersMiss(...question);
    },
    isReady: (at) =>
      (responded.size >= plan.members.length && unasked.size === 0) || at - madeAt >= FIRST_SNAPSHOT_MS,
    evaluate: ({ mono, wall }, liveness, context = {}) => {
      const { dependencies, findStoppable, isReadProven, clues, platform, clusterAt } = context;
      catchUp();
      const seen = view.evaluate(mono, liveness, wall);
      snapshot = seen;
      if (status !== null && status.isOutage !== true && hasFinding(status, 'quorum-lost'))
        clientChecks.excuseWrites(mono);
      for (const node of ids) if (isSilent(liveness(node))) clientChecks.noteSilence(node, mono);
      clients = clientChecks.evidence(
        ids,
        (...failure) => isExplained(seen, ...failure),
        mono,
        (node) => isReadProven?.(node) !== false || reportsTrouble(seen, view.known, node),
      );
      const standby = mayBeStandby ? standbyOf(ids, view.known, [...seen.outlook.statedBy.keys()]) : null;
      if (isPrimary !== null || standby !== null || haveTold(ids, view.known, liveness, mono - madeAt))
        isPrimary = standby === null;
      if (standby !== null) clients = { ...clients, write: null };
      const uncounted = memory.followUncounted(ids, seen, view.known, clients);
      snapshot = withoutMembers(seen, uncounted);
      for (const { node } of plan.members) {
        const { state, isCrashed, isMaintained } = liveness(node);
        if (state === 'down') recovery.noteAbsence(node, mono);
        if (isCrashed === true || isMaintained === true) leaderChanges.stopped(node, mono);
      }
      const ownReports = memory.followOwnReports(ids, seen, view.known);
      const shown = memory.withFormerRoles(
        withOwnWrites(withWords(shownCluster(snapshot), ownReports, seen.traffic), adapter, view.known),
        seen.evidence.fresh,
        standby !== null,
      );
      const { status: cluster = shown, events = [] } =
        identity?.follow(shown, { ...snapshot.evidence, writable: clients.writable }, liveness, mono) ?? {};
      const unread = unreadableIn(cluster, liveness);
      const unclean = elections.events();
      const dataError = blindSpots.error(cluster, mono);
      const facts: Facts = {
        // Each replication group needs its own majority.
        cluster:
          dataError !== null && adapter.groupMajorities !== undefined ? withUnprovenMargin(cluster) : cluster,
        nodes: plainMembers(plan, liveness),
        liveness,
        unreadable: unread,
        view: snapshot,
        dataError,
        clients: { ...clients, writers: adapter.clients?.writers ?? 'any' },
        hasWriteCheck: plan.writeCheck !== undefined,
        standby,
        uncounted,
        ownReports,
        commands: adapter.commands,
        refusedLogins: logins.errors(),
        maintenanceAlarms: adapter.maintenanceAlarms,
        isProbedAtClientPort: adapter.isProbedAtClientPort,
        hasUncleanElection: unclean.length > 0,
        isChurning: leaderChanges.isChurning(),
        dependencies,
        platform,
        clusterAt,
        known: view.known,
        before: status,
        now: wall,
      };
      workedAt = lastWorkedAt({ ...facts, workedAt });
      const judged = judge({
        ...facts,
        workedAt,
        clues,
        gaps: gaps.lasting(seen.leader.node, (node) => explainsGap(facts, node)),
      });
      unreadable = new Set([
        ...unread.map(({ node }) => node),
        ...(findingIn(judged, 'unread')?.subjects ?? []),
      ]).size;
      status =
        adapter.forgets === true
          ? withDropped(judged, plan.members, snapshot.evidence.fresh, view.known, liveness)
          : judged;
      if (plan.namespace !== undefined) status = { ...status, namespace: plan.namespace };
      const stoppable = findStoppable?.() ?? [];
      if (stoppable.length > 0) status = { ...status, stoppable };
      const drafts = history.follow(status, snapshot, liveness, [...unclean, ...events], {
        mono,
        wall,
      });
      [measures, measuredAt] = [snapshot, { mono, wall }];
      isResting =
        isSteady(status) &&
        isPrimary !== null &&
        leaderChanges.restarted() === 0 &&
        ownReports.every(({ isWaiting }) => isWaiting !== true) &&
        ids.every((node) => isUndisturbed(liveness(node)) && mono - recovery.stoppedAt(node) >= RETURN_MS);
      return drafts;
    },
    restsUntil: () => (isResting && snapshot !== null ? view.freshUntil(snapshot.outlook.at) : null),
    measure: (at) => {
      if (snapshot === null || clients === null) return;
      catchUp();
      [measures, measuredAt] = [snapshot.measure(at.mono, at.wall), at];
      const { members, write } = clientChecks.evidence(ids, () => false, at.mono);
      clients = { ...clients, members, write: isPrimary === false ? null : write };
    },
    status: () => status,
    groups: view.groups,
    consumers: () => consumers.all(measuredAt.mono),
    metrics: () => metrics.all(measuredAt.mono).filter(({ node }) => !view.isRejected(node)),
    numbers: () =>
      snapshot === null || measures === null
        ? NO_NUMBERS
        : {
            observedAt: measures.observedAt,
            commit: measures.commit,
            headings: snapshot.hasQuorum && POLICIES[adapter.leadership].hasLeader ? measures.headings : null,
            members: measures.members,
            peers: measures.peers,
            groups: measures.groups,
            consumers: consumers.summary(measuredAt),
            seesClients: seesClients({ traffic: measures.traffic, leader: snapshot.leader }),
            ...(clients === null ? {} : { basis: basisOf(clients, measuredAt, plan.readIntervalMs) }),
          },
    outlook: () => snapshot?.outlook ?? null,
    alarms: () => snapshot?.alarms ?? [],
    unreadable: () => unreadable,
    leaderChanges: leaderChanges.total,
    uncleanElections: elections.total,
    isElecting: () =>
      snapshot !== null &&
      status?.leader != null &&
      status.leader.state !== 'one' &&
      (status.quorum?.margin.optimistic ?? -1) >= 0,
  };
};
