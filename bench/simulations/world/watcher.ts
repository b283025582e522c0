import type { Socket } from 'node:net';

import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import type { Reread } from '#lib/maintenance/confirmation.ts';
import type { Config } from '#lib/settings/config.ts';
import type { MemberIndexes } from '#lib/consensus/view/log/member-numbers.ts';
import { createProbes } from '#lib/detection/service/probes.ts';
import { createSeeds } from '#lib/detection/service/seeds.ts';
import { createStartup } from '#lib/detection/service/startup.ts';
import type { Past } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import { TICK_MS } from '#lib/detection/self/self-monitoring.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { stoppableIn } from '#lib/maintenance/stoppable.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { ReachedLimit } from '#lib/model/risks/limit.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { createObservers } from '#lib/observers/service/observers.ts';
import type { ObserversService } from '#lib/observers/service/observers.ts';

import type { Agenda } from './agenda.ts';
import { virtualConnector } from './socket.ts';
import type { Peer } from './socket.ts';
import { owner } from './timers.ts';

// The product loads these on first use, which takes real time.
await Promise.all([
  import('#lib/probes/network/grpc-session.ts'),
  import('#lib/systems/etcd/network/client.ts'),
  import('#lib/systems/generic/network/client.ts'),
  import('#lib/systems/redis/network/client.ts'),
]);

export interface WatcherOptions {
  readonly name: string;
  readonly config: Config;
  readonly agenda: Agenda;
  /** Wall clock time at the start of the simulation. */
  readonly epoch: Ms;
  readonly random: () => number;
  /** Is called for each new connection. */
  readonly peerAt: (address: string) => Peer;
  /** The addresses of names. */
  readonly resolved?: ReadonlyMap<string, readonly string[]>;
  readonly onEvent?: (event: NewEvent) => void;
  /** Absent: it makes an ordinary one. */
  readonly monitorOf?: typeof createMonitor | undefined;
}

export interface Gap {
  readonly from: Ms;
  readonly to: Ms;
}

/** The monitor's process in virtual time. Only this file knows how the monitor is driven. */
export interface Watcher extends Disposable {
  readonly name: string;
  /** Null while the process is frozen. */
  projection(): Projection | null;
  /** Null while the process is frozen or has no plan. */
  state(): MonitorState | null;
  /** The log positions and other numbers of a cluster's members. */
  members(cluster: string): readonly MemberIndexes[];
  /** The series written since the last call. */
  written(): readonly SeriesBatch[];
  /** Stops the process as SIGSTOP does. Messages that arrive meanwhile are read after the thaw. */
  freeze(): void;
  thaw(): void;
  /** Restarts the process with its stored state, which may arrive late. */
  restart(lateMs?: Ms): void;
  /** Loads the same configuration again. */
  reload(): void;
  readonly reread: Reread;
  readonly ask: (clusters: readonly string[]) => void;
  /** Exactly these nodes are in maintenance from now on. */
  maintain(nodes: readonly string[]): void;
  /** Exactly these limits are reached from now on. */
  reach(limits: readonly ReachedLimit[]): void;
  acceptSize(cluster: string): void;
  /** Makes or takes a report, at once or when the process resumes. */
  exchange(work: (observers: ObserversService) => void): void;
  /** Moves its wall clock by `ms`. */
  jump(ms: Ms): void;
  /** Converts a time on its wall clock to simulation time. Null if the clock was ever changed. */
  instantOf(wall: Ms): Ms | null;
  /** Periods without observation: freezes, and what a restart made it forget. */
  readonly gaps: readonly Gap[];
}

/** A restart resets silences, so that up to this much observation is lost. */
const FORGOTTEN_MS = 8000;
/** How often another thread advances its counter between two ticks. */
const LOOP_COUNTS_PER_TICK = 2;

export const createWatcher = (options: WatcherOptions): Watcher => {
  const {
    name,
    config,
    agenda,
    epoch,
    random,
    peerAt,
    resolved = new Map(),
    monitorOf = createMonitor,
  } = options;
  let jumpedMs = 0;
  let frozenSince: Ms | null = null;
  let held: (() => void)[] = [];
  let boots = 0;
  let series: SeriesBatch[] = [];
  const gaps: Gap[] = [];
  const clock: Clock = { wall: () => epoch + agenda.now + jumpedMs, mono: () => agenda.now };

  const start = (past: Past | null, lateMs: Ms = 0) => {
    const boot = (boots += 1);
    /** Work of a frozen process waits. Work of an ended process is dropped. */
    const run = (work: () => void): void => {
      if (frozenSince !== null) held.push(() => run(work));
      else if (boot === boots) owner.run(run, work);
    };
    const monitor = monitorOf({
      name,
      boot: `${name}.${boot}`,
      network: { resolved: () => resolved, ownHosts: [] },
      stoppableIn,
    });
    const step = (input: Parameters<typeof monitor.step>[0]): void => {
      const effects = monitor.step(input, { wall: clock.wall(), mono: clock.mono() });
      for (const { cause } of effects.failures) throw cause;
      series.push(...effects.series);
      for (const event of effects.events) options.onEvent?.(event);
      for (const { cluster, members, missing, dropped } of effects.listed)
        seeds.follow(cluster, members, missing, dropped);
      if (effects.probes !== null) probes.sync(effects.probes);
      for (const { key, endsWait } of effects.requests) if (endsWait === true) probes.endWait(key);
      for (const { key, afterMs, fresh } of effects.requests)
        if (afterMs === 0) probes.now(key, fresh);
        else probes.soon(key, afterMs, fresh);
    };
    const sockets = new Set<Socket>();
    const connector = virtualConnector(peerAt, sockets);
    const probes = createProbes({
      clock,
      connector,
      random,
      proberOf: createPlannedProber,
      afterReads: (work) => work(),
      sleep: () => undefined,
      paceOf: monitor.state.paceOf,
      onAnswer: (key, answer) => {
        observers.note(key, answer);
        step({ kind: 'answer', key, answer });
      },
      onReset: ({ key }) => step({ kind: 'reset', key }),
    });
    const seeds = createSeeds({
      clock,
      connector,
      onFound: (cluster, found) => step({ kind: 'found', cluster, found }),
      onForeignMember: () => undefined,
    });
    const startup = createStartup({
      clock,
      restore: (stored) => {
        step({ kind: 'restored', past: stored });
        seeds.restore(stored?.pools ?? {});
      },
      recall: (stored) => {
        seeds.restore(stored.pools);
        step({ kind: 'recalled', past: stored });
      },
      areSeedsReady: seeds.isReady,
      plan: () => step({ kind: 'configured', config, discovered: new Map() }),
    });
    const observers = createObservers({ state: monitor.state, clock, seeds, step }, config, {
      learned: () => undefined,
      assigned: (assigned) =>
        step({ kind: 'configured', config: { ...config, ...assigned }, discovered: new Map() }),
    });
    observers.configure(config, new Map());
    const diagnoser = createDiagnoser(monitor.state);
    let pulse = 0;
    const tick = (): void => {
      probes.turn();
      pulse += LOOP_COUNTS_PER_TICK;
      step({ kind: 'tick', loopCounters: { main: pulse, data: pulse, store: pulse } });
      startup.planWhenReady();
      for (const event of diagnoser.evaluate({ wall: clock.wall(), mono: clock.mono() }))
        step({ kind: 'event', event, actor: null });
      agenda.after(TICK_MS, () => run(tick));
    };
    owner.run(run, () => seeds.sync(config));
    startup.begin(lateMs === 0 ? past : null);
    if (lateMs > 0) agenda.after(lateMs, () => run(() => startup.begin(past)));
    agenda.after(TICK_MS, () => run(tick));
    const end = (): void => {
      probes.close();
      seeds.close();
      for (const socket of sockets) socket.destroy();
    };
    return { state: monitor.state, connector, seeds, step, run, observers, end };
  };
  let process = start(null);
  return {
    name,
    gaps,
    projection: () => (frozenSince === null ? process.state.projection() : null),
    state: () => (frozenSince === null && process.state.config() !== null ? process.state : null),
    members: (cluster) => {
      process.step({ kind: 'snapshot-wanted' });
      return process.state.groups.get(cluster)?.numbers().members ?? [];
    },
    written: () => {
      const written = series;
      series = [];
      return written;
    },
    instantOf: (wall) => (jumpedMs === 0 ? wall - epoch : null),
    freeze: () => {
      frozenSince ??= agenda.now;
    },
    thaw: () => {
      if (frozenSince === null) return;
      gaps.push({ from: frozenSince, to: agenda.now });
      frozenSince = null;
      const waiting = held;
      held = [];
      for (const work of waiting) work();
    },
    restart: (lateMs) => {
      gaps.push({ from: agenda.now - FORGOTTEN_MS, to: agenda.now });
      const { projection, learned } = process.state;
      const pools = { ...learned(), ...process.seeds.save() };
      process.end();
      process = start(
        {
          projection: projectionToJson(projection()),
          pools,
          lastAliveAt: clock.wall(),
        },
        lateMs,
      );
    },
    reload: () => {
      process.connector.gate.endWaits();
      process.seeds.retry();
      process.step({ kind: 'configured', config, discovered: new Map() });
    },
    [Symbol.dispose]: () => process.end(),
    reread: (probe, isRenewed) => process.observers.reread(probe, isRenewed),
    ask: (clusters) => process.step({ kind: 'asked', clusters }),
    maintain: (nodes) => process.run(() => process.step({ kind: 'maintained', nodes })),
    reach: (limits) => process.run(() => process.step({ kind: 'reached', limits })),
    acceptSize: (cluster) => process.step({ kind: 'size-accepted', cluster, actor: null }),
    exchange: (work) => process.run(() => work(process.observers.service)),
    jump: (ms) => {
      jumpedMs += ms;
    },
  };
};
