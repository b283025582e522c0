import { rm } from 'node:fs/promises';
import path from 'node:path';

import type { DemoDescription, FaultCommand } from '#demo/description.ts';
import { openRuns } from './runs.ts';
import { startSampleCluster } from './supervisor.ts';
import type { SampleCluster, SampleConfig } from './supervisor.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { SampleRun } from '#lib/model/sample-cluster.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import type { Objects } from '#lib/storage/objects.ts';

import { DEFAULT_EXPOSITION } from '#lib/metrics/exposition/settings.ts';
import type { Config } from '#lib/settings/config.ts';
import type { MainEvent } from '#lib/events/main-event.ts';

/** Controls the sample cluster from the main thread. */
export interface DemoControl {
  describe(): DemoDescription | null;
  start(): Promise<void>;
  /** Stops monitoring the cluster, then ends its processes. Resolves when all of them have exited. */
  stop(): Promise<void>;
  /**
   * Stops the cluster if it runs, and removes the data of all its runs.
   * @returns the names whose history stays, because the user's nodes or clusters had them at the same time
   */
  remove(): Promise<string[]>;
  inject(command: FaultCommand): Promise<string>;
  heal(id: string): Promise<void>;
  healAll(): Promise<void>;
}

const MAX_SILENCE_MS = 8000;
const SCRAPE_MS = 5000;
const LIMITS = { bodyBytes: 64 * 1024 * 1024, samples: 0, labels: 0, labelName: 0, labelValue: 0 } as const;

const WRITE_CHECK = {
  intervalMs: 5000,
  timeoutMs: 5000,
  // The sample shares its machine with the browser.
  slowMs: 1000,
  address: null,
  access: OPEN_ACCESS,
  name: null,
  request: { method: 'PUT', path: '/kv/quorate-write-check', body: '{"value":"1"}' },
};

/** The user's configuration plus the sample cluster. */
export const withSample = (config: Config, sample: SampleConfig): Config => ({
  ...config,
  clusters: [
    ...config.clusters,
    ...sample.clusters.map((cluster) => ({
      ...cluster,
      scheme: 'http' as const,
      access: OPEN_ACCESS,
      seeds: [],
      writeCheck: WRITE_CHECK,
      members: cluster.members.map((member) => ({ ...member, address: toHostPort(member.address) })),
    })),
  ],
  heartbeats: [
    ...config.heartbeats,
    {
      name: sample.heartbeats.job,
      intervalMs: 1000,
      timeoutMs: 1000,
      pull: { kind: 'http' as const, scheme: 'http' as const, path: '/heartbeat', status: [200] },
      push: null,
      groups: sample.heartbeats.nodes.map(({ node, address, zone, host }) => ({
        targets: [toHostPort(address)],
        labels: { node, zone, host },
      })),
      unrelabelled: [],
      discoveries: [],
      relabel: [],
    },
  ],
  scrapes: [
    ...config.scrapes,
    ...[...new Set(sample.scrapeTargets.map((target) => target.job))].map((job) => ({
      name: job,
      intervalMs: SCRAPE_MS,
      timeoutMs: SCRAPE_MS,
      scheme: 'http' as const,
      path: '/metrics',
      params: {},
      honorLabels: false,
      honorTimestamps: true,
      failureLog: null,
      compression: true,
      exposition: DEFAULT_EXPOSITION,
      access: OPEN_ACCESS,
      limits: LIMITS,
      targetLimit: 0,
      groups: sample.scrapeTargets
        .filter((target) => target.job === job)
        .map(({ address, labels }) => ({ targets: [toHostPort(address)], labels: { ...labels } })),
      discoveries: [],
      relabel: [],
      metricRelabel: [],
      keepDropped: 0,
    })),
  ],
  detection: { ...config.detection, maxSilenceMs: MAX_SILENCE_MS },
});

export interface SampleHost extends DemoControl {
  config(): SampleConfig | null;
  /**
   * Stops the processes when the application exits; its next start brings them back. Resolves when all have exited.
   */
  shutDown(): Promise<void>;
}

/** Runs the sample cluster and records its faults in the event log. */
export const createSampleHost = (options: {
  readonly folder: string;
  readonly objects: Objects;
  readonly erase: (runs: readonly SampleRun[]) => Promise<string[]>;
  /** Receives the processes' spans and log lines. */
  readonly ownUrl: () => Promise<string>;
  /** Its API token for them. */
  readonly ownToken: string;
  readonly signal: AbortSignal;
  readonly onChange: () => Promise<void>;
  readonly record: (event: MainEvent) => void;
}): SampleHost => {
  const dir = path.join(options.folder, 'sample');
  const runs = openRuns(options.objects, systemClock.wall);
  let removing: Promise<string[]> | null = null;
  let cluster: SampleCluster | null = null;
  let starting: Promise<void> | null = null;
  let stopped: Promise<void> = Promise.resolve();
  const emit = (kind: 'fault.injected' | 'fault.healed', command: FaultCommand): void => {
    const fault = command.kind === 'partition' && command.peer === undefined ? 'isolation' : command.kind;
    options.record({
      kind,
      severity: 'info',
      node: command.node,
      title: {
        code: kind === 'fault.injected' ? `${kind}.${fault}` : kind,
        params: { node: command.node, peer: command.peer ?? null, value: command.value ?? null },
      },
      detail: {
        kind: command.kind,
        node: command.node,
        peer: command.peer ?? null,
        direction: command.direction ?? null,
        value: command.value ?? null,
      },
      actor: 'local',
    });
  };
  const running = (): SampleCluster => {
    if (cluster === null) throw refusal('not-found', 'the sample cluster is not running');
    return cluster;
  };
  const start = async (): Promise<void> => {
    await stopped;
    await removing?.catch(() => undefined); // its own caller gets the error
    cluster = await startSampleCluster({
      dir,
      log: (line) => console.log(line),
      signal: options.signal,
      telemetryUrl: await options.ownUrl(),
      telemetryToken: options.ownToken,
    });
    runs.begin(cluster.config());
    await options.onChange();
  };
  const stop = async (): Promise<void> => {
    await starting?.catch(() => undefined); // a failed start stops its own processes
    const last = cluster;
    cluster = null;
    runs.end();
    if (last !== null) {
      await options.onChange(); // first, to avoid false alerts
      stopped = last.stop();
    }
    await stopped;
  };
  const erase = async (): Promise<string[]> => {
    if (runs.ended().length === 0) throw refusal('not-found', 'no run of the sample cluster is on record');
    const kept = await options.erase(runs.ended());
    await rm(dir, { recursive: true, force: true });
    await runs.forget();
    return kept;
  };
  return {
    config: () => cluster?.config() ?? null,
    describe: () => cluster?.describe() ?? null,
    start: async () => {
      if (cluster !== null) return;
      starting ??= start().finally(() => {
        starting = null;
      });
      await starting;
    },
    inject: async (command) => {
      const id = await running().inject(command);
      const fault = running()
        .describe()
        .faults.find((each) => each.id === id);
      emit('fault.injected', fault ?? command);
      return id;
    },
    heal: async (id) => {
      const fault = running()
        .describe()
        .faults.find((each) => each.id === id);
      await running().heal(id);
      if (fault !== undefined) emit('fault.healed', fault);
    },
    healAll: async () => {
      const { faults } = running().describe();
      await running().healAll();
      for (const fault of faults) emit('fault.healed', fault);
    },
    stop,
    remove: async () => {
      await stop();
      removing ??= erase().finally(() => {
        removing = null;
      });
      return removing;
    },
    shutDown: async () => {
      await starting?.catch(() => undefined);
      await Promise.all([cluster?.stop(), stopped]);
    },
  };
};
