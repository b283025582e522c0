import type { Registry } from 'prom-client';

import { message } from '#lib/messages/message.ts';
import type { MetricsConfig } from '#lib/metrics/config/config.ts';
import { createRemoteWrite } from '#lib/metrics/service/remote-write.ts';
import type { RemoteWriteService } from '#lib/metrics/service/remote-write.ts';
import { createRemoteWriting } from '#lib/metrics/service/remote-writing.ts';
import { replicaLabels } from '#lib/metrics/service/replica-labels.ts';
import type { Writer } from '#lib/metrics/service/replica-labels.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import type { createScraping } from '#lib/metrics/service/scraping.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import { WATERMARK } from '../remote-store/watermarks.ts';
import { createRemoteSource } from './remote-source.ts';
import { createStoreHealth } from '../remote-store/service/health.ts';
import { createRuleQueries } from '../remote-store/service/rule-queries.ts';
import { createUserQueries } from '../remote-store/service/user-queries.ts';

interface RemotesOptions {
  readonly clock: Clock;
  readonly monitor: string;
  readonly connector: Connector;
  readonly scheduler: Scheduler;
  readonly samples: Samples;
  readonly scraping: ReturnType<typeof createScraping>;
  readonly storage: {
    /** Absent without replicas. */
    readonly duty?: { readonly isStandby: boolean } | undefined;
    /** Writes all samples to disk. */
    commitSamples(): Promise<void>;
    /** Stores how far a destination has the samples. */
    keepPosition(name: string, position: string): Promise<void>;
  };
  readonly metrics: { readonly registry: Registry };
  readonly config: () => MetricsConfig;
}

/** Rules wait for the watermark, so it must not fail at the limit of series. */
const WATERMARK_SERIES = 10;

const iso = (at: Ms): string => new Date(at).toISOString();

/** The exchange of samples with other servers: those that send to us, and those that get ours. */
export const createRemotes = (options: RemotesOptions) => {
  const { samples, scraping, scheduler, storage } = options;
  const writer: Writer = {
    monitor: options.monitor,
    role: storage.duty === undefined ? 'peer' : storage.duty.isStandby ? 'standby' : 'leader',
    isShared: ({ __name__: metric = '', job }) =>
      metric === WATERMARK ||
      (!metric.startsWith('ALERTS') && options.config().scrapes.some(({ name }) => name === job)),
  };
  const writing = createRemoteWriting({
    ...options,
    registry: options.metrics.registry,
    pause,
    replicaLabels: (name, series) => replicaLabels(options.config().metricStore, name, writer, series),
    metadata: scraping.loop.metadata,
    oldestScrape: scraping.loop.oldest,
    keep: storage.keepPosition,
    onGap: (name, from, to) => {
      const title = message('remote-write.gap', { name, from: iso(from), to: iso(to) });
      scraping.record({
        kind: 'remote-write.gap',
        severity: 'warning',
        cluster: null,
        node: null,
        title,
        detail: { ...title.params },
      });
    },
  });
  const receiver = createRemoteWrite({
    samples,
    clock: options.clock,
    scheduler,
    otlp: () => options.config().otlp,
    commit: storage.commitSamples,
  });
  const service: RemoteWriteService = { ...receiver, destinations: writing.status };
  const source = createRemoteSource({
    ...options,
    servers: () => options.config().remoteReads,
    externalLabels: () => options.config().externalLabels,
    oldest: samples.selection.firstAt,
  });
  const store = {
    ...options,
    appender: samples.appender(WATERMARK_SERIES),
    lastLoss: writing.lastLoss,
    store: () => options.config().metricStore,
  };
  const health = createStoreHealth(store);
  const storeFor = createUserQueries(store, health, () => options.config().externalLabels);
  return {
    service,
    forRules: createRuleQueries(store, health),
    /** What queries need besides the samples. */
    forQueries: { remote: source, storeFor, queryLogFile: () => options.config().queryLogFile },
    run: (signal: AbortSignal): Promise<unknown> =>
      Promise.all([writing.run(samples.positions(), signal), health.run(signal)]),
  };
};
