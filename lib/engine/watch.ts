import type { MessagePort } from 'node:worker_threads';

import type { NodesConfig } from '#lib/detection/config/config.ts';
import { createJobNodeReports } from '#lib/detection/job-nodes.ts';
import type { JobNode } from '#lib/detection/job-nodes.ts';
import type { Effects, Input, Monitor } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { toRetry } from '#lib/detection/nodes/held-requests.ts';
import type { Observations } from '#lib/detection/nodes/observation.ts';
import { sourceOf } from '#lib/detection/nodes/source.ts';
import { ownHosts } from '#lib/detection/service/canaries.ts';
import { observationsOf } from '#lib/detection/nodes/takeover.ts';
import { createDeliveryWay } from '#lib/detection/service/delivery.ts';
import { createForget } from '#lib/detection/service/forget.ts';
import { createWatchMetrics } from '#lib/detection/service/metrics.ts';
import { serveNodeNames } from '#lib/detection/service/node-names.ts';
import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import { createProbes } from '#lib/detection/service/probes.ts';
import { createSaving } from '#lib/detection/service/saving.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import type { DetectionService, WatchControl } from '#lib/detection/service/services.ts';
import { createStartup } from '#lib/detection/service/startup.ts';
import { createTicks } from '#lib/detection/service/ticks.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import { sensitivityOf } from '#lib/detection/sensitivity.ts';
import { changesSince, groupsPage, heartbeatTargets, nodeDetail } from '#lib/detection/snapshots.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { createOutbox } from '#lib/events/service/outbox.ts';
import type { MemberLog } from '#lib/inspection/logged.ts';
import { createInspector } from '#lib/inspection/service/inspector.ts';
import type { ReadLogs } from '#lib/inspection/service/inspector.ts';
import type { LogRequest } from '#lib/inspection/wordings.ts';
import { createAdvice } from '#lib/maintenance/service/advice.ts';
import { stoppableIn } from '#lib/maintenance/stoppable.ts';
import { message } from '#lib/messages/message.ts';
import type { Platform } from '#lib/model/clusters/pod.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';
import type { Clock, Instant, Ms } from '#lib/model/time.ts';
import { createObservers } from '#lib/observers/service/observers.ts';
import { sleepSync } from '#lib/runtime/clock.ts';
import { BACKGROUND, loopCountOf, THREADS } from '#lib/runtime/loop-heartbeat.ts';
import type { ThreadName } from '#lib/runtime/loop-heartbeat.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { resolvedNames } from '#lib/runtime/network/names/resolved-names.ts';
import { createSlices } from '#lib/runtime/slices.ts';
import { RARE_TASK, taskFailed } from '#lib/runtime/task-failures.ts';
import type { ThreadContent } from '#lib/runtime/thread.ts';

export interface WatchOptions {
  readonly monitor: string;
  /** Unique per start. */
  readonly boot: string;
  readonly config: NodesConfig;
  readonly found: readonly (readonly [string, readonly TargetGroup[]])[];
  readonly platform?: Platform | null;
  readonly loopCounters: SharedArrayBuffer;
  /** How long it waits for the stored state before it begins without. Absent: it doesn't wait. */
  readonly restoreWaitMs?: Ms;
  /** See `MonitorOptions`. */
  readonly isInterim?: boolean;
  /** It runs without the other threads, and keeps nothing. Absent: false. */
  readonly isObserver?: boolean;
  /** Observers report to another replica. Absent: false. */
  readonly isStandby?: boolean;
  /** Those of the replica's previous term. */
  readonly observations?: Observations | null;
}

/** What the main thread serves to `watch`. */
export interface MainForWatch {
  /** Is called with the first plan, and with each that changes them. */
  noteJobNodes(nodes: readonly JobNode[]): void;
  /** What the store of logs and Kubernetes have of some members. */
  readLogs(requests: readonly LogRequest[], signal: AbortSignal): Promise<readonly MemberLog[]>;
}

/** Threads whose stalls count as the monitor's own. */
const OTHERS = THREADS.filter((name) => name !== 'watch' && !BACKGROUND.includes(name));
const STOP_MS = 1000;
/** In members. */
const DIAGNOSED_PER_STEP = 20;

const countsOf = (loopCounters: SharedArrayBuffer): Record<string, number> =>
  Object.fromEntries(OTHERS.map((name) => [name, loopCountOf(loopCounters, name)]));

/** A monitor without a network needs its canaries, even without nodes. */
const isEmpty = ({ clusters, heartbeats }: NodesConfig, state: MonitorState): boolean =>
  clusters.length + heartbeats.length + state.groups.size === 0 &&
  state.projection().monitor.isolatedSince === null;

const unreadableMember = (cluster: string, node: string, error: string): Input => {
  const title = message('member.unreadable', { node, error });
  const detail = { cluster, ...title.params };
  const event: EventDraft = {
    kind: 'member.unreadable',
    severity: 'warning',
    cluster,
    node: null,
    title,
    detail,
  };
  return { kind: 'event', event, actor: null };
};

/** What pages read of a monitor. */
const readsOf = (
  monitor: Monitor,
  now: () => Instant,
): Omit<DetectionService, 'push' | 'acceptSize' | 'checkNow' | 'forget' | 'lookAgain'> => ({
  changesSince: (version, limit) => {
    const at = now();
    monitor.step({ kind: 'snapshot-wanted' }, at);
    const changes = changesSince(monitor.state, version, at, limit);
    monitor.step({ kind: 'snapshot-taken', nodes: changes.nodes }, at);
    return changes;
  },
  renewNumbers: (cluster) => void monitor.step({ kind: 'snapshot-wanted', cluster }, now()),
  node: (id) => nodeDetail(monitor.state, id, now()),
  source: (id) => sourceOf(monitor.state, id),
  heartbeatTargets: (nodes) => heartbeatTargets(monitor.state, nodes),
  sensitivity: (cluster) => sensitivityOf(monitor.state, cluster),
  groups: (query) => groupsPage(monitor.state, query),
});

/**
 * Runs in the thread `watch`: feeds time and I/O to a monitor (`detection/monitor`) and carries out its effects. It
 * never waits for other threads: events and series are queued until `data` accepts them.
 */
export const createWatch = (
  options: WatchOptions &
    Partial<Pick<MainForWatch, 'noteJobNodes'>> & { readonly readLogs?: ReadLogs | undefined },
  clock: Clock,
  random: () => number,
  proberOf: typeof createPlannedProber = createPlannedProber,
  outbox = createOutbox(options.boot),
) => {
  const { isObserver = false, isInterim = false, isStandby = false, observations = null } = options;
  let config = options.config;
  let discovered = new Map(options.found);
  const followJobNodes = createJobNodeReports(options.noteJobNodes);

  const monitor = createMonitor({
    network: { resolved: resolvedNames, ownHosts: ownHosts() },
    name: options.monitor,
    boot: options.boot,
    isInterim,
    stoppableIn,
  });
  const diagnoser = createDiagnoser(monitor.state);
  const connector = createConnector(config.unblockedAddresses);
  const metrics = createWatchMetrics();
  const delivery = createDeliveryWay(outbox, {
    ...createAdvice(
      monitor.state,
      (input) => step(input),
      clock,
      () => startup.hasPast(),
      (spec, isRenewed) => observers.reread(spec, isRenewed),
    ),
    restore: (past) => startup.begin(past),
    measured: (machines) => void step({ kind: 'measured', machines }),
    reached: (limits) => void step({ kind: 'reached', limits }),
    series: (readings) => {
      // A new plan may have a new cluster, which must outlast a crash.
      if (step({ kind: 'series', readings }).probes !== null) void saving.now();
    },
  });
  const now = (): Instant => ({ wall: clock.wall(), mono: clock.mono() });

  const contain = (cluster: string | null, work: () => void): void => {
    try {
      work();
    } catch (cause) {
      step({ kind: 'failed', failure: { cluster, node: null, cause } });
    }
  };
  const step = (input: Input, at = now()): Effects => {
    const effects = monitor.step(input, at);
    for (const { node, cluster, cause } of effects.failures) {
      const task = `checking ${node ?? cluster ?? 'all nodes'}`;
      console.error(`quorate: ${task} failed:`, cause);
      taskFailed(task, cause, RARE_TASK);
    }
    if (!isObserver) outbox.add(effects.events, effects.series);
    if (effects.hasLearned === true) saving.soon();
    if (effects.probes !== null) {
      probes.sync(effects.probes);
      followJobNodes(monitor.state);
      if (config.heartbeats.some(({ push }) => push !== null)) saving.soon();
    }
    for (const { key, endsWait } of effects.requests) if (endsWait === true) probes.endWait(key);
    for (const { key, afterMs, fresh } of effects.requests)
      if (afterMs === 0) probes.now(key, fresh);
      else probes.soon(key, afterMs, fresh);
    for (const { cluster, members, missing, dropped } of effects.listed)
      contain(cluster, () => {
        if (seeds.follow(cluster, members, missing, dropped)) void saving.now();
      });
    return effects;
  };
  const afterReads = (work: () => void): void => void setImmediate(contain, null, work);
  const probes = createProbes({
    clock,
    connector,
    random,
    proberOf,
    afterReads,
    sleep: sleepSync,
    paceOf: monitor.state.paceOf,
    onAnswer: (key, answer, index) => {
      observers.note(key, answer);
      if (answer.isProvisional !== true && answer.isCopy !== true && answer.hold === undefined)
        metrics.probe(answer.outcome, answer.rttMs);
      step({ kind: 'answer', key, index, answer }, { wall: answer.at, mono: answer.monoAt });
    },
    onReset: ({ key }) => void step({ kind: 'reset', key }),
  });
  const seeds = createSeeds({
    clock,
    connector,
    onFound: (cluster, found) => void step({ kind: 'found', cluster, found }),
    onForeignMember: (...member) => void step(unreadableMember(...member)),
  });

  // Until the stored state has been read, a write would replace it with less.
  const store = async (): Promise<boolean> =>
    startup.hasPast() && delivery.keep({ ...monitor.state.learned(), ...seeds.save() });
  const saving = createSaving(clock.mono, isObserver || isInterim || isStandby ? null : store);
  const observers = createObservers({ state: monitor.state, clock, seeds, step }, config, {
    learned: () => void saving.now(),
    assigned: (assigned) => control.configure({ ...config, ...assigned }, [], true),
  });
  observers.service.listen(!isStandby);
  const plan = (): void => {
    observers.configure(config, discovered);
    step({ kind: 'configured', config, discovered });
  };
  const startup = createStartup({
    clock,
    restore: (past) => {
      step({ kind: 'restored', past });
      seeds.restore(past?.pools ?? {});
    },
    recall: (past) => {
      seeds.restore(past.pools);
      step({ kind: 'recalled', past });
    },
    areSeedsReady: seeds.isReady,
    plan: () => {
      plan();
      if (observations !== null) step({ kind: 'resumed', observations });
    },
  });

  const { readLogs } = options;
  const inspector = createInspector({ state: monitor.state, clock, connector, proberOf, step, readLogs });

  const inSlices = createSlices(clock.mono, afterReads);
  const evaluateCluster = (): boolean => {
    step({ kind: 'spare-time' });
    return monitor.isBusy();
  };
  const diagnose = (): boolean => {
    if (isObserver) return false;
    for (const event of diagnoser.evaluate(now(), DIAGNOSED_PER_STEP))
      step({ kind: 'event', event, actor: null });
    return diagnoser.isBusy();
  };
  const turn = (wasIdle: boolean): void => {
    // No response is read while probes are sent. Judged afterwards, the nodes just probed would look late.
    const [began, loopCounters] = [now(), isObserver ? {} : countsOf(options.loopCounters)];
    if (!wasIdle) probes.turn();
    const queuedMs = probes.queuedMs(began.mono);
    step(
      { kind: 'tick', wasIdle, isBehind: probes.isBehind(), queuedMs, isSliced: true, loopCounters },
      began,
    );
    startup.planWhenReady();
    observers.review(began.mono);
    inSlices([evaluateCluster, diagnose], began.mono + TICK_MS);
    diagnose(); // even without spare time
    saving.ifDue();
    if (!isObserver && !isStandby) inspector.turn(began.mono);
    if (outbox.isDue(began.mono)) void delivery.deliver();
    ticks.follow(startup.isPlanned() && isEmpty(config, monitor.state));
  };
  const ticks = createTicks(options.loopCounters, clock.mono, (wasIdle) =>
    contain(null, () => turn(wasIdle)),
  );

  const detection: DetectionService = {
    ...readsOf(monitor, now),
    forget: createForget({
      state: monitor.state,
      step,
      keep: saving.now,
      disown: (cluster, addresses) => {
        observers.disown(cluster, addresses);
        seeds.disown(cluster, addresses);
      },
    }),
    checkNow: (node) =>
      toRetry(monitor.state.held(node)).forEach((spec) => observers.reread(spec, false, true)),
    lookAgain: inspector.lookAgain,
    acceptSize: (cluster, actor) => {
      observers.resize(cluster);
      step({ kind: 'size-accepted', cluster, actor });
    },
    push: async (heartbeats, jobs) => {
      if (!startup.isPlanned()) await startup.firstPlan(heartbeats.length);
      const { rejected } = step({ kind: 'heartbeats', heartbeats, jobs });
      return { accepted: heartbeats.length - rejected.length, rejected };
    },
  };
  const control: WatchControl = {
    record: ({ actor, ...event }) => {
      step({ kind: 'event', event: { ...event, cluster: null }, actor });
      ticks.wake();
    },
    configure: (next, found, isEdited = false) => {
      config = next;
      if (isEdited) connector.gate.endWaits();
      connector.configure(config.unblockedAddresses);
      discovered = new Map(found);
      seeds.sync(config);
      if (isEdited) seeds.retry();
      if (startup.isPlanned()) plan();
      ticks.wake();
    },
    followPlatform: (platform) => void step({ kind: 'platform', platform }),
    observations: () => (startup.isPlanned() ? observationsOf(monitor.state.nodes, now()) : observations),
    metrics: () => metrics.text(probes.counters, outbox.pending(), monitor.state),
  };

  const stop = async (): Promise<void> => {
    probes.close();
    seeds.close();
    inspector.close();
    await Promise.race([
      saving.now().then(delivery.deliver),
      new Promise((done) => setTimeout(done, STOP_MS)),
    ]);
  };
  return {
    state: monitor.state,
    services: { detection, watch: control, observers: observers.service },
    attach: (peer: ThreadName, port: MessagePort) =>
      peer === 'data' ? delivery.attach(port) : serveNodeNames(port, monitor.state, step),
    run: (signal: AbortSignal) =>
      new Promise<void>((resolve) => {
        if (options.platform != null) control.followPlatform(options.platform);
        seeds.sync(config);
        startup.waitFor(options.restoreWaitMs ?? 0);
        ticks.start();
        const end = (): void => {
          startup.stop();
          ticks.stop();
          void stop().then(resolve);
        };
        signal.addEventListener('abort', end, { once: true });
      }),
  } satisfies ThreadContent & Pick<typeof monitor, 'state'>;
};
