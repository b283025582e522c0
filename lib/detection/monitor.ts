import { isUnasked } from '#lib/consensus/readings/reading-of.ts';
import { emptyProjection, projectionFromJson } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Instant } from '#lib/model/time.ts';

import { createClusterEvaluator } from './clusters/cluster-evaluator.ts';
import { createMemberReports } from './clusters/member-reports.ts';
import { createProvenReads } from './clusters/proven-reads.ts';
import { createReadTimes } from './clusters/read-times.ts';
import { createSchedule } from './clusters/schedule.ts';
import { createShownNumbers } from './clusters/shown-numbers.ts';
import { createSeriesClusters } from './from-series/clusters.ts';
import { NO_ALIASES } from './hosts/hosts.ts';
import { createLocator } from './hosts/locator.ts';
import type { JudgedNode } from './live.ts';
import type { Input, Monitor, MonitorOptions, Past } from './machine.ts';
import type { MonitorConfig } from './monitor-config.ts';
import { createHeldRequests } from './nodes/held-requests.ts';
import { createPods } from './nodes/pods.ts';
import { createReachedLimits } from './nodes/reached-limits.ts';
import { createMachineReadings } from './nodes/machine-readings.ts';
import { flagMaintenance } from './nodes/maintenance.ts';
import type { MonitoredNode } from './nodes/monitored-node.ts';
import { createNodeEvaluator } from './nodes/node-evaluator.ts';
import type { EvaluatorOptions } from './nodes/node-evaluator.ts';
import { createNodeRegistry } from './nodes/node-registry.ts';
import { createPushes } from './nodes/pushes.ts';
import { createSymptoms } from './nodes/symptoms.ts';
import { resumeNodes } from './nodes/takeover.ts';
import { createOutput } from './output.ts';
import type { Output } from './output.ts';
import { createPlanning } from './planning.ts';
import { createFailures } from './nodes/failures.ts';
import { createIsolation } from './nodes/isolation.ts';
import { createSelfMonitoring, TICK_MS } from './self/self-monitoring.ts';
import { createDerivedMetrics } from './derived-metrics.ts';
import { createPeriodicSeries } from './series/periodic-series.ts';
import { createSkews } from './series/skews.ts';
import { isGroupUnobserved, isNodeUnobserved } from './series/unobserved.ts';
import { createPools } from './suspicion/pools.ts';
import { createVersions } from './versions.ts';
import { createWitnesses } from './witnesses.ts';

const EVALUATION_MS = 100;
/** A large plan takes long to make, so elections that come together share one. */
const REPLAN_MS_PER_PROBE = 0.25;
/** At a start, every cluster finds its leader. Frequent plans would take the time that the others need for that. */
const FIRST_PLAN_MS_PER_PROBE = 1.5;
/**
 * Late ticks leave no spare time. They evaluate a cluster for so much delay, or probes would crowd out all verdicts. It must
 * be several times as long as an evaluation, or each tick would make the next one later.
 */
const LATE_MS_PER_CLUSTER = 15;
const MAX_LATE_MS = 500;
const FULL_EVALUATION_MS = 1000;
/** Outcomes without any response. Every other outcome shows that the network works. */
const NO_ANSWER: readonly ProbeAnswer['outcome'][] = ['timeout', 'unreachable'];
const isAnswered = ({ outcome, isRepeated, hold }: ProbeAnswer): boolean =>
  !NO_ANSWER.includes(outcome) && isRepeated !== true && (hold === undefined || outcome === 'ok');

const emitStart = (output: Output, past: Past | null, boot: string): void => {
  output.restore(past === null ? emptyProjection : projectionFromJson(past.projection));
  output.emitMonitor('monitor.started', 'info', message('monitor.started'), {
    boot,
    lastAliveAt: past?.lastAliveAt ?? null,
  });
};

/** A node may be late only between two evaluations. If a client has read it then, no change would ever correct that. */
const resendLate = (
  { registry, versions }: Pick<EvaluatorOptions, 'registry' | 'versions'>,
  sent: readonly JudgedNode[],
): void => {
  for (const { status, phi } of sent)
    if (Math.round((phi ?? 0) * 10) > 0 && registry.nodes.get(status.id)?.shownPhi === 0)
      versions.touch(`n:${status.id}`);
};

const pushJobsOf = (config: MonitorConfig | null, names: readonly string[]) =>
  config?.heartbeats.filter((job) => job.push !== null && names.includes(job.name)) ?? [];

/**
 * A monitor as a pure state machine: see `machine`. Within a step, data flows one way: from the input through nodes
 * and groups to events and series. A part that needs something from an earlier one requests a probe, or marks the
 * plan as stale for the next tick.
 */
export const createMonitor = ({
  name,
  boot,
  isInterim = false,
  network,
  stoppableIn,
}: MonitorOptions): Monitor => {
  const output = createOutput(name, boot);
  const versions = createVersions();
  const pools = createPools();
  const health = createSelfMonitoring(output);
  const witnesses = createWitnesses();
  const derivedMetrics = createDerivedMetrics(
    name,
    output,
    {
      node: (entry, at) => isNodeUnobserved(entry, witnesses, at),
      group: (group): boolean | null => isGroupUnobserved(group, nodes, witnesses, evaluatedAt),
    },
    createSkews((): Iterable<MonitoredNode> => nodes.values()),
  );
  const pushes = createPushes();
  const registry = createNodeRegistry({ output, versions, pools, derivedMetrics, health });
  const pods = createPods(registry);
  const planning = createPlanning(pushes, (id) => output.projection().nodes.get(id)?.job, pods.at);
  const { nodes, groups } = registry;
  const failures = createFailures(name, output, nodes);
  const isolation = createIsolation(output, health, nodes);
  const parts = { witnesses, pods, output, failures, registry, health, isolation, derivedMetrics, versions };
  const nodeEvaluator = createNodeEvaluator({ ...parts, isInterim });
  const schedule = createSchedule(registry.changed);
  const memberReports = createMemberReports(output, registry, schedule, health, () => replanSoon());
  let maintained: ReadonlySet<NodeId> = new Set();
  const provenReads = createProvenReads(groups);
  const reachedLimits = createReachedLimits(registry);
  const clusterEvaluator = createClusterEvaluator({
    ...parts,
    schedule,
    stoppableIn: (group, at) => stoppableIn?.(monitor.state, group, maintained, at) ?? [],
    isReadProven: provenReads.has,
    plannedLeaderOf: planning.leaderOf,
    reachedLimitOf: reachedLimits.of,
  });
  const readTimes = createReadTimes(groups);
  const held = createHeldRequests(nodes);
  const periodicSeries = createPeriodicSeries(parts, clusterEvaluator.measure);
  const shownNumbers = createShownNumbers(parts, clusterEvaluator.measure);
  const machines = createMachineReadings(registry);
  const fromSeries = createSeriesClusters(groups, (id) => nodes.get(id)?.decision.state === 'down');
  const symptoms = createSymptoms();
  const locator = createLocator(parts, () => ({
    resolved: network?.resolved() ?? NO_ALIASES.resolved,
    nodenames: machines.nodenames(),
  }));
  let probes: ReadonlyMap<string, ProbeSpec> = new Map();

  const planned = (id: string) => nodes.get(id)?.runtime.plan;
  /** Applies a new plan to all parts, if there is one. */
  const follow = (at: Instant): void => {
    const config = planning.config();
    const plan = planning.next(groups, at.mono);
    if (config === null || plan === null) return;
    registry.sync(fromSeries.addTo(plan), config.detection, at);
    probes = new Map([...plan.probes, ...(plan.relayed ?? [])].map((probe) => [probe.key, probe]));
    output.effects().probes = plan.probes;
    for (const part of [memberReports, readTimes, held]) part.keep(probes);
    for (const { memory } of groups.values()) memory.gaps.keep(probes, nodes);
    provenReads.prune();
    isolation.follow(plan);
    locator.outdate();
    for (const { id, heartbeat } of pushes.admit(planned)) nodeEvaluator.pushed(id, heartbeat, at);
  };

  let evaluatedAt = 0;
  let fullyEvaluatedAt = 0;
  let tickedAt = 0;

  const replanSoon = (): void => {
    const isStarting = groups.values().some((group) => group.status() === null);
    planning.outdateAfter(
      probes.size * (isStarting ? FIRST_PLAN_MS_PER_PROBE : REPLAN_MS_PER_PROBE),
      output.now().mono,
    );
  };
  const evaluateCluster = (at: Instant): void => {
    if (clusterEvaluator.next(at)) replanSoon();
  };

  const tick = (input: Extract<Input, { kind: 'tick' }>, at: Instant): void => {
    const { loopCounters, wasIdle, isBehind, isSliced = false } = input;
    const lateMs = Math.min(MAX_LATE_MS, at.mono - tickedAt - TICK_MS);
    tickedAt = at.mono;
    clusterEvaluator.interrupt();
    const slept = health.tick(loopCounters, at, wasIdle, isBehind);
    if (slept) witnesses.stalled(at.mono);
    if (planning.config() === null || slept) return; // read pending responses from the sockets first
    follow(at);
    const isFull = at.mono - fullyEvaluatedAt >= FULL_EVALUATION_MS;
    if (isFull) {
      fullyEvaluatedAt = at.mono;
      health.compare(at.mono, registry.due().late(at.mono), nodes.size);
      locator.record(at.mono);
      planning.retire(groups);
      for (const { key } of held.due(at.mono)) output.endWait(key);
      if (pushes.refresh(at.mono)) planning.outdate();
    }
    const isDue = isFull || at.mono - evaluatedAt >= EVALUATION_MS;
    if (isDue) evaluatedAt = at.mono;
    // Clusters must not be evaluated with the node states from before an observer fell silent or returned.
    if (witnesses.hasChanged(at.mono) || isDue) {
      isolation.evaluate(at);
      nodeEvaluator.round(at, isFull, isBehind);
    }
    clusterEvaluator.begin(at, isFull, isBehind);
    do evaluateCluster(at);
    while (!isSliced && clusterEvaluator.hasNext());
    for (let owed = Math.min(registry.changed.size, lateMs / LATE_MS_PER_CLUSTER); owed >= 1; owed -= 1) {
      if (!clusterEvaluator.hasNext()) clusterEvaluator.begin(at, false, isBehind);
      evaluateCluster(at);
    }
    periodicSeries.writeDue(at, input.queuedMs);
    pools.advance(at, groups);
  };

  const restore = (past: Past | null, at: Instant): void => {
    emitStart(output, past, boot);
    const isolatedSince = past?.projection.monitor.isolatedSince ?? null;
    if (isolatedSince !== null) isolation.restore(isolatedSince, at);
    if (past !== null) provenReads.restore(past);
    fromSeries.restore(past?.pools ?? {});
    witnesses.restore(past?.pools ?? {});
    pools.restore(past?.pools ?? {});
    pushes.restore(past?.pools ?? {}, at.mono);
  };

  const recall = (past: Past, at: Instant): void => {
    registry.recall(projectionFromJson(past.projection));
    provenReads.restore(past);
    fromSeries.restore(past.pools);
    pushes.restore(past.pools, at.mono);
    planning.outdate();
  };

  const hear = ({ heartbeats, jobs }: Extract<Input, { kind: 'heartbeats' }>, at: Instant): void => {
    const speaking = pushJobsOf(planning.config(), jobs);
    const { counted, rejected, isPlanStale } = pushes.take(speaking, heartbeats, planned, at.mono);
    if (isPlanStale) planning.outdate();
    if (rejected.length > 0) output.effects().rejected = rejected;
    for (const { id, heartbeat } of counted) nodeEvaluator.pushed(id, heartbeat, at);
    const heard = nodes.get(counted[0]?.id ?? '');
    if (heard !== undefined) isolation.heard(heard, at.mono, heard.runtime.plan.liveness === null);
  };

  const read = ({ key, index, answer }: Extract<Input, { kind: 'answer' }>, at: Instant): void => {
    const { spec, entry } = registry.probed(key, index) ?? {};
    if (spec === undefined) return;
    if (isUnasked(answer)) return memberReports.takeUnasked(spec, answer.monoAt);
    if (spec.endpoint === 'canary') return isolation.canary(spec.key, isAnswered(answer), at.mono);
    planning.read(spec, answer);
    if (entry === undefined) return;
    if (isAnswered(answer) && entry.runtime.plan.via === undefined)
      isolation.heard(entry, at.mono, entry.runtime.plan.liveness === null || answer.outcome === 'reset');
    // A handshake that fails, as it does once the certificate has expired, doesn't renew it.
    if (spec.endpoint === 'liveness' && (answer.expiries !== undefined || answer.outcome === 'ok'))
      entry.expiries = answer.expiries;
    readTimes.take(spec, answer);
    if (provenReads.take(spec, answer)) output.effects().hasLearned = true;
    const isOwnWrite = spec.endpoint === WRITE_ENDPOINT && entry.runtime.plan.via === undefined;
    memberReports.take(entry, spec, isOwnWrite ? { ...answer, awakeMs: health.awakeDuring(answer) } : answer);
    if (spec.endpoint === 'liveness') nodeEvaluator.probed(entry, spec, answer, at);
  };

  const reset = (spec: ProbeSpec | undefined, at: Instant): void => {
    // Servers close the connections that we use rarely.
    if (spec?.reads != null && (spec.queue?.slot === 'status' || spec.queue?.slot === 'heartbeat'))
      memberReports.hurry(spec, at.mono);
    nodeEvaluator.reset(spec?.node ?? null);
  };

  const take = (input: Input, at: Instant): void => {
    switch (input.kind) {
      case 'tick':
        return tick(input, at);
      case 'spare-time':
        // After a stall, only a tick finds out that the members' statements are stale.
        return at.mono - tickedAt > EVALUATION_MS ? clusterEvaluator.interrupt() : evaluateCluster(at);
      case 'answer':
        if (input.answer.hold === undefined) held.takeSent(input.key, input.answer);
        else held.takeHeld(probes.get(input.key), input.answer);
        return read(input, at);
      case 'reread':
        memberReports.hurry(probes.get(input.key), at.mono);
        return input.endsWait === true
          ? output.endWait(input.key)
          : output.request(input.key, 1, input.isRenewed);
      case 'reset':
        return reset(probes.get(input.key), at);
      case 'heartbeats':
        return hear(input, at);
      case 'witnessed':
        witnesses.take(input.testimony, at.mono);
        clusterEvaluator.interrupt(); // nodes come first, as in a tick
        return follow(at);
      case 'listening':
        return witnesses.excuse(at.mono);
      case 'measured':
        return machines.take(input.machines, at.mono);
      case 'reached':
        return reachedLimits.take(input.limits);
      case 'platform':
        return pods.take(input.platform) ? planning.outdate() : undefined;
      case 'series':
        if (fromSeries.take(input.readings, at)) planning.outdate();
        follow(at);
        return fromSeries.read(input.readings, at, (group) => memberReports.weigh(group, at.mono));
      case 'symptoms':
        return symptoms.take(input.symptoms, at);
      case 'clues':
        return clusterEvaluator.takeClues(input.cluster, input.clues);
      case 'restored':
        return restore(input.past, at);
      case 'resumed':
        return resumeNodes(parts, input.observations, at);
      case 'recalled':
        return recall(input.past, at);
      case 'configured':
        planning.configure(input.config, input.discovered);
        witnesses.assign(input.config, at.mono);
        pushes.keep(new Set(input.config.heartbeats.flatMap((job) => (job.push === null ? [] : job.name))));
        return follow(at);
      case 'found':
        return planning.found(input.cluster, input.found);
      case 'maintained':
        maintained = new Set(input.nodes);
        return flagMaintenance(parts, maintained);
      case 'forgotten':
        pushes.forget(input.node);
        planning.outdate();
        return follow(at);
      case 'disowned':
        return clusterEvaluator.disown(input.cluster, input.nodes, input.actor);
      case 'size-accepted':
        return clusterEvaluator.acceptSize(input.cluster, input.actor);
      case 'event':
        if (input.event.cluster !== null) versions.touch(`c:${input.event.cluster}`);
        return output.emit([input.event], input.actor);
      case 'failed':
        return failures.note(input.failure, at);
      case 'asked':
        return input.clusters
          .flatMap((id) => groups.get(id) ?? [])
          .forEach((group) => schedule.unsettle(group, at.mono));
      case 'snapshot-wanted':
        return input.cluster === undefined
          ? shownNumbers.renewSome(at)
          : shownNumbers.renew(groups.get(input.cluster), at);
      case 'snapshot-taken':
        resendLate(parts, input.nodes);
        return output.snapshotTaken();
    }
  };

  const monitor: Monitor = {
    step: (input, at) => {
      output.begin(at);
      try {
        take(input, at);
      } catch (cause) {
        const node = 'key' in input ? (probes.get(input.key)?.node ?? null) : null;
        failures.note({ cluster: null, node, cause }, at);
      }
      return output.end();
    },
    isBusy: clusterEvaluator.hasNext,
    state: {
      name,
      boot,
      config: planning.config,
      nodes,
      due: registry.due,
      onHost: registry.onHost,
      groups,
      machine: machines.of,
      platform: pods.platform,
      locations: locator.locations,
      ownHosts: network?.ownHosts ?? [],
      symptoms: symptoms.of,
      probes: () => probes,
      lastRead: memberReports.last,
      held: held.of,
      readTimes: readTimes.of,
      paceOf: (cluster, at) => (health.holds(at) ? 'delayed' : memberReports.paceOf(cluster, at)),
      isEvaluated: (group, at) => schedule.isCurrent(group, at),
      isResting: schedule.isResting,
      seriesSearch: fromSeries.search,
      projection: output.projection,
      versions,
      witnesses,
      snapshotInstant: output.snapshotInstant,
      stallSeconds: health.stallSeconds,
      evaluations: nodeEvaluator.count,
      learned: () => ({
        ...pools.save(),
        ...pushes.save(),
        ...fromSeries.save(),
        ...witnesses.save(),
        ...provenReads.save(),
      }),
    },
  };
  return monitor;
};
