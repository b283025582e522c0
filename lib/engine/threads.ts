import { randomUUID } from 'node:crypto';

import type { Platform } from '#lib/model/clusters/pod.ts';
import { pause } from '#lib/runtime/clock.ts';
import type { Discovered } from '#lib/settings/config-manager.ts';
import type { Config } from '#lib/settings/config.ts';
import { withCanaries } from '#lib/detection/service/canaries.ts';
import { withScrapedNodes } from '#lib/detection/service/scraped-nodes.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';
import { createHost } from '#lib/runtime/host.ts';
import type { HostedThread, HostOptions, ThreadSpec, ThreadStatus } from '#lib/runtime/host.ts';
import { createLoopCounters, startLoopHeartbeat, THREADS } from '#lib/runtime/loop-heartbeat.ts';
import type { ThreadName, ThreadVitals } from '#lib/runtime/loop-heartbeat.ts';
import { serviceOf } from '#lib/runtime/services.ts';
import { MEMORY } from '#lib/runtime/shared-usage.ts';
import { followVitals } from '#lib/runtime/thread-vitals.ts';
import { busyLoop } from '#lib/runtime/thread.ts';
import type { FolderOwner } from '#lib/data-folder/database-keeper.ts';
import type { DataFolder } from '#lib/data-folder/data-folder.ts';
import type { SampleEraser, StoreOptions } from '#lib/data-folder/store.ts';
import { openLinkKey } from '#lib/alerting/notify/service/response-links.ts';
import { openPushKeyPair } from '#lib/alerting/receivers/service/push-keys.ts';
import type { ReplicaThreads } from '#lib/replicas/service/replica.ts';
import type { Term } from '#lib/replicas/service/term.ts';
import type { Objects } from '#lib/storage/objects.ts';
import type { TitleStore } from '#lib/titles/titles.ts';
import { openAliases } from '#lib/traces/service/aliases.ts';

import type { DataOptions, MainForData } from './data.ts';
import { createLogReader } from './member-logs.ts';
import type { LogSources } from './member-logs.ts';
import { restartForTerm } from './restart.ts';
import { connectServices } from './services.ts';
import type { RemoteServices } from './services.ts';
import type { MainForTelemetry, TelemetryOptions } from './telemetry.ts';
import { telemetryOnDemand } from './telemetry-on-demand.ts';
import type { TelemetryOnDemand } from './telemetry-on-demand.ts';
import { threadFault } from './thread-faults.ts';
import { configuresTelemetry, storesTelemetry } from './unused-telemetry.ts';
import type { MainForWatch, WatchOptions } from './watch.ts';
import { prepareWorkers, takeWorker } from './workers.ts';

export interface ThreadsOptions extends Pick<HostOptions, 'onRestart' | 'onLatency'> {
  readonly folder: string;
  readonly dataFolder: DataFolder;
  readonly objects: Objects;
  /** The replica's current term; undefined without `storage.postgres`. */
  readonly term: () => Term | undefined;
  /** As of the start. */
  readonly postgres: Config['postgres'];
  readonly monitor: string;
  readonly ownUrl: string;
  /** The current configuration, also for threads that are started again. */
  readonly config: () => Config;
  readonly discovered: () => Discovered;
  /** Null: Kubernetes hasn't been read yet. */
  readonly platform: () => Platform | null;
  readonly readPodLog: LogSources['readPod'];
  readonly start: TelemetryOptions['start'];
  readonly titles: Pick<TitleStore, 'naming' | 'noteNodes' | 'noteHostNames'>;
  readonly sites: MainForData['sites'];
  readonly replicas: Pick<MainForData, 'compare'> & Pick<MainForTelemetry, 'readReplicas'>;
  readonly senderCheck: Pick<MainForTelemetry, 'refusalOf'>;
  readonly signal: AbortSignal;
}

/** The worker threads: what each gets at its start, and in which order they start and stop. */
export interface Threads {
  readonly services: RemoteServices;
  /** Starts `store`, `history` and `data`. */
  startStorage(): Promise<void>;
  startWatch(): Promise<void>;
  /** Starts `telemetry` if traces or logs are configured or stored. Otherwise, their first use does. */
  startTelemetry(): Promise<void>;
  isTelemetryUnused(): boolean;
  readonly eraser: SampleEraser;
  readonly forReplica: Omit<ReplicaThreads, 'onChange'>;
  /** What `watch` gets of the current configuration. */
  watched(): WatchOptions['config'];
  /** Stops a thread for some work on its files. It starts again afterwards. */
  whileStopped<T>(thread: 'data' | 'telemetry', work: () => Promise<T>): Promise<T>;
  /** Stops `watch` and `data` in good order, calls `between`, and resolves when they run again. */
  restartDetection(between: () => void): Promise<void>;
  status(): ThreadStatus[];
  vitals(): ReadonlyMap<string, ThreadVitals>;
  /** Blocks a thread's event loop for some time. For tests only, behind an environment flag. */
  stall(thread: string, ms: Ms): Promise<void>;
  stop(): Promise<void>;
}

/** The longest that each thread may take to stop. */
const STOP_MS = { watch: 900, data: 800, history: 800, telemetry: 800, store: 500 } as const;
/** The same while the process goes on, so that there is time to write everything. */
const PAUSE_MS = 10_000;
/** For the threads without which no alert goes out. Both work in short steps. */
const HUNG_MS = 20_000;
/** Without the stored state, `watch` would forget which nodes are down. A busy machine needs long to read it. */
const RESTORE_WAIT_MS = 60_000;
/** A takeover doesn't wait longer for a `watch` that hangs. */
const OBSERVATIONS_MS = 900;
const STARTED_CHECK_MS = 100;

export const createThreads = (options: ThreadsOptions): Threads => {
  const { folder, objects, monitor, ownUrl, config, discovered, signal } = options;
  const loopCounters = createLoopCounters();
  const ownVitals = startLoopHeartbeat(loopCounters, 'main', signal);
  const bootId = randomUUID().slice(0, 8);
  const host = createHost({ loopCounters, onRestart: options.onRestart, onLatency: options.onLatency });
  /** Seeds usually lead to three. */
  const memberCount = (): number =>
    config().clusters.reduce((sum, { members }) => sum + Math.max(3, members.length), 0);
  const start = <Options>(spec: ThreadSpec<Options>, peers: readonly ThreadName[]): Promise<HostedThread> =>
    host.start(
      spec,
      () => takeWorker(spec.name, spec.name === 'watch' ? MEMORY.watchYoungMb(memberCount()) : undefined),
      peers,
    );
  /** The threads that have started, in that order. */
  const threads = new Map<string, HostedThread>();
  const linkTo = (name: string) => () => threads.get(name)?.remote() ?? {};

  // A restarted thread creates new events, whose keys must differ from those of its previous run.
  const life = (): string => `${bootId}-${randomUUID().slice(0, 4)}`;
  let isSuspect = false;
  const storeOptions = (): StoreOptions => ({
    folder,
    isSuspect,
    postgres: options.postgres,
    fence: options.term()?.fence ?? null,
  });
  const forStore: FolderOwner = {
    claim: async () => options.dataFolder.claim(),
    // They start as they do with the process, so that nothing in their memory refers to what the repair has lost.
    reopen: async () => {
      isSuspect = true;
      const ended = Promise.withResolvers<void>();
      await Promise.all(
        ['watch', 'data', 'history', 'store'].map(async (name) => threads.get(name)?.suspend(ended.promise)),
      );
      ended.resolve();
    },
  };
  const forData: MainForData = {
    sites: options.sites,
    compare: options.replicas.compare,
    troubles: () => options.dataFolder.troubles.list(),
    noteHostNames: async (names) => options.titles.noteHostNames(names),
    noteStoredUntil: async (at) => options.dataFolder.clockGuard.begin(at),
    flushKeys: () => objects.flush(),
  };
  const forWatch: MainForWatch = {
    noteJobNodes: (nodes) => options.titles.noteNodes(nodes),
    readLogs: createLogReader({
      // Asking would start the thread.
      readStored: async (...request) =>
        telemetry === null ? null : services.telemetry.memberLog(...request),
      readPod: options.readPodLog,
    }),
  };
  const keys = { links: openLinkKey(objects), push: openPushKeyPair(objects) };
  const aliases = openAliases(objects);
  const forTelemetry: MainForTelemetry = {
    ...options.senderCheck,
    assignAlias: aliases.assign,
    readReplicas: options.replicas.readReplicas,
  };
  const dataOptions = (): DataOptions => ({
    folder,
    monitor,
    boot: life(),
    config: config(),
    found: discovered().scrapes,
    naming: options.titles.naming(),
    pods: options.platform()?.pods ?? null,
    ownUrl,
    term: options.term(),
    keys: { links: keys.links(), push: keys.push() },
  });
  const telemetryOptions = (): TelemetryOptions => ({
    folder,
    config: config(),
    start: options.start,
    aliases: aliases.list(),
  });
  const watched = (): WatchOptions['config'] => {
    const all = withScrapedNodes(withCanaries(config()), discovered().scrapes);
    // Heartbeats are passed on to the leader, so a standby would take their nodes for down.
    return options.term()?.role === 'standby'
      ? { ...all, heartbeats: all.heartbeats.filter(({ push }) => push === null) }
      : all;
  };
  /** Only for the first start of `watch` in a term. */
  const handedOver: Required<WatchOptions>['observations'][] = [];
  const watchOptions = (): WatchOptions => ({
    monitor,
    boot: life(),
    config: watched(),
    isStandby: options.term()?.role === 'standby',
    found: discovered().heartbeats,
    platform: options.platform(),
    restoreWaitMs: RESTORE_WAIT_MS,
    isInterim: options.term()?.role === 'interim',
    loopCounters,
    observations: handedOver.pop() ?? null,
  });

  /** Nobody waits for its start, so it may still be starting when all stop. */
  let telemetry: Promise<HostedThread> | null = null;
  let onDemand: TelemetryOnDemand | null = null;
  const startTelemetry = async (): Promise<void> => {
    if (signal.aborted) return;
    telemetry = start(
      { name: 'telemetry', options: telemetryOptions, main: forTelemetry, isOptional: true },
      ['data', 'watch'],
    );
    threads.set('telemetry', await telemetry);
  };
  const threadOf = async (name: string): Promise<HostedThread | undefined> => {
    if (name === 'telemetry') await onDemand?.wake();
    return threads.get(name);
  };
  const whileStopped = async <T>(name: string, work: () => Promise<T>): Promise<T> =>
    (await threadOf(name))?.whileStopped(PAUSE_MS, work) ??
    Promise.reject(refusal('not-ready', `${name} is still starting`));
  const vitals = followVitals(ownVitals, threads, signal);

  const services = connectServices({
    data: linkTo('data'),
    watch: linkTo('watch'),
    history: linkTo('history'),
    telemetry: () => onDemand?.remote ?? linkTo('telemetry')(),
  });

  return {
    services,
    watched,
    forReplica: {
      restart: async (between) => {
        handedOver[0] = await Promise.race([
          services.watch.observations().catch(() => null),
          pause(OBSERVATIONS_MS, signal).then(() => null),
        ]);
        prepareWorkers();
        return restartForTerm(
          threads,
          async () => services.data.leftovers(),
          (left) => {
            between(left);
            services.telemetry.setAliases(aliases.list()).catch(() => undefined); // it gets them when it starts
          },
        );
      },
      prepare: prepareWorkers,
      isLoaded: async () => threads.get('data')?.alive() === true && (await services.data.status()).ready,
      fault: () => threadFault(threads, performance.now()),
      stuckStage: async () => (await services.data.status()).canary?.stuck ?? null,
      crashSince: (since) =>
        threads
          .get('data')
          ?.deaths()
          .findLast(({ at }) => at > since)?.reason ?? null,
      reach: async () => services.data.reach(),
      adopt: (left) => services.data.adopt(left),
    },
    // They start at the same time: each waits for the others where it needs them.
    startStorage: async () => {
      const started = await Promise.all([
        start({ name: 'store', options: storeOptions, main: forStore }, ['data', 'history']),
        start({ name: 'history', options: () => null }, ['store', 'data']),
        start({ name: 'data', options: dataOptions, main: forData, hungMs: HUNG_MS }, [
          'store',
          'watch',
          'history',
          'telemetry',
        ]),
      ]);
      for (const [i, name] of (['store', 'history', 'data'] as const).entries()) {
        const thread = started[i];
        if (thread !== undefined) threads.set(name, thread);
      }
    },
    startWatch: async () => {
      threads.set(
        'watch',
        await start({ name: 'watch', options: watchOptions, main: forWatch, hungMs: HUNG_MS }, [
          'data',
          'telemetry',
        ]),
      );
    },
    startTelemetry: async () => {
      if (configuresTelemetry(config()) || storesTelemetry(folder)) await startTelemetry();
      else onDemand = telemetryOnDemand(startTelemetry, linkTo('telemetry'), aliases.list);
    },
    isTelemetryUnused: () => telemetry === null,
    eraser: serviceOf('sample', linkTo('store')),
    whileStopped,
    restartDetection: async (between) => {
      await whileStopped('watch', () => whileStopped('data', async () => between()));
      while (!signal.aborted && !['watch', 'data'].every((name) => threads.get(name)?.alive()))
        await pause(STARTED_CHECK_MS, signal);
    },
    status: () => [
      { name: 'main', alive: true, restarts: 0, loopDelayP99Ms: ownVitals().loopDelayP99Ms },
      ...THREADS.flatMap((name) => {
        const thread = threads.get(name);
        const loopDelayP99Ms = vitals.get(name)?.loopDelayP99Ms ?? 0;
        return thread === undefined
          ? []
          : { name, alive: thread.alive(), restarts: thread.restarts(), loopDelayP99Ms };
      }),
    ],
    vitals: () => vitals,
    stall: async (name, ms) => {
      const remote = (await threadOf(name))?.remote();
      if (remote === undefined) busyLoop(ms);
      else await remote.stall(ms);
    },
    // `data` writes what `watch` sends last, and `store` what `data` sends last.
    stop: async () => {
      await threads.get('watch')?.stop(STOP_MS.watch);
      await Promise.all([
        threads.get('data')?.stop(STOP_MS.data),
        threads.get('history')?.stop(STOP_MS.history),
        telemetry?.then((thread) => thread.stop(STOP_MS.telemetry)).catch(() => undefined),
      ]);
      await threads.get('store')?.stop(STOP_MS.store);
    },
  };
};
