import { Counter, Gauge } from 'prom-client';
import type { Registry } from 'prom-client';

import { compileRelabel } from '#lib/discovery/relabel/relabel.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import type { SentSeries } from '#lib/metrics/remote-write/write-request.ts';
import type { StoredExemplar } from '#lib/metrics/tsdb/exemplars.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { maskUrl } from '#lib/model/rights/secret.ts';
import type { Task } from '#lib/model/task.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';
import { taskFailed } from '#lib/runtime/task-failures.ts';

import type { MetricsConfig } from '../config/config.ts';
import type { RemoteWriteConfig } from '../config/remote.ts';
import { createLostSamples } from './lost-samples.ts';
import type { Loss, LostSamples } from './lost-samples.ts';
import { createDestination } from './remote-destination.ts';
import type { Destination } from './remote-destination.ts';
import { createRemoteQueue, parsePosition } from './remote-queue.ts';
import type { Position, QueueOptions, RemoteQueue } from './remote-queue.ts';
import type { Samples } from './samples.ts';

/** The state of one entry of `remote_write`. */
export interface RemoteWriteStatus {
  readonly name: string;
  readonly url: string;
  readonly version: 1 | 2;
  /** Everything up to this time has been accepted or refused. */
  readonly sentUntil: Ms;
  readonly behindMs: Ms;
  /** Why requests fail, or samples were lost in the last minute; null: neither. */
  readonly error: string | null;
  readonly shards: number;
  readonly samples: number;
  /** Samples that the server refused. */
  readonly failed: number;
  /** Samples that were too old when they were added. */
  readonly dropped: number;
}

export interface RemoteWritingOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly scheduler: Scheduler;
  readonly samples: Pick<Samples, 'selection' | 'addedSince' | 'records' | 'exemplars'>;
  readonly config: () => Pick<MetricsConfig, 'remoteWrites' | 'externalLabels' | 'storage'>;
  /** What a series gets besides the external labels, by the destination's name; null: another replica sends it. */
  readonly replicaLabels?: (name: string, series: Labels) => Labels | null;
  /** Reads the metadata of each target. */
  readonly metadata: () => Iterable<{ readonly metadata: readonly MetricMetadata[] }>;
  /** The timestamp of the oldest scrape that isn't stored yet; null: all are. */
  readonly oldestScrape: () => Ms | null;
  readonly registry: Registry;
  readonly pause: (ms: Ms, signal: AbortSignal) => Promise<void>;
  /** Stores the position of a destination. */
  readonly keep: (name: string, position: string) => Promise<void>;
  readonly onGap: (name: string, from: Ms, to: Ms) => void;
}

interface Running {
  readonly config: RemoteWriteConfig;
  readonly destination: Destination;
  readonly queue: RemoteQueue;
  readonly lost: LostSamples;
  readonly stopping: AbortController;
  /** What is being sent; null: nothing. */
  turn: Promise<void> | null;
  /** Monotonic times. */
  nextAt: Ms;
  metadataAt: Ms;
  /** Counts of the exemplars that were sent, and of those whose series have been sent. */
  exemplars: { readonly sent: number; readonly due: number };
  kept: string;
}

const TURN_MS: Ms = 1000;
/** Samples that aren't scraped may be added a little later than their timestamps say. */
const SETTLED_MS: Ms = 1000;
/** How long the spans that are being sent may take to end when this monitor stops. */
const FINISH_MS: Ms = 400;
/** A series that is refused may be scraped only this often. */
const LOSS_MS: Ms = 60_000;

const positionOf = ({ queue, lost }: Running): Position => ({
  ...queue.position(),
  loss: lost.last() ?? undefined,
});

/** One entry for each metric, because many targets expose the same ones. */
function* byMetric(targets: ReturnType<RemoteWritingOptions['metadata']>): Task<readonly MetricMetadata[]> {
  const found = new Map<string, MetricMetadata>();
  for (const { metadata } of targets) {
    for (const each of metadata) found.set(each.metric, each);
    yield;
  }
  return [...found.values()];
}

/** Each exemplar as a series without samples. */
const exemplarSeries = (
  exemplars: readonly StoredExemplar[],
  config: RemoteWriteConfig,
  externalLabels: QueueOptions['externalLabels'],
): SentSeries[] => {
  const relabel = compileRelabel(config.relabel);
  return exemplars.flatMap(({ series, ...exemplar }) => {
    const added = externalLabels(series);
    const labels = added && relabel({ ...added, ...series });
    return labels === null ? [] : [{ labels, samples: [], exemplars: [exemplar] }];
  });
};

/**
 * Servers only accept exemplars of series that they have, so those that were added since the last turn wait for the
 * next one. They aren't sent again after a restart.
 */
const sendExemplars = async (
  entry: Running,
  exemplars: Samples['exemplars'],
  externalLabels: QueueOptions['externalLabels'],
  signal: AbortSignal,
): Promise<void> => {
  const { config, destination } = entry;
  const { sent, due } = entry.exemplars;
  const all = exemplarSeries(exemplars.between(sent, due), config, externalLabels);
  for (let i = 0; i < all.length; i += config.batchSamples)
    await destination.send(all.slice(i, i + config.batchSamples), [], signal);
  entry.exemplars = { sent: due, due: exemplars.added };
};

const LABELS = ['remote_name', 'url'] as const;

const register = (registry: Registry, all: () => readonly Running[], highest: () => Ms): void => {
  const labelsOf = ({ config }: Running) => ({ remote_name: config.name, url: maskUrl(config.url) });
  const metric = (
    Kind: typeof Counter | typeof Gauge,
    name: string,
    help: string,
    valueOf: (each: Running) => number,
  ) =>
    new Kind({
      name: `quorate_remote_storage_${name}`,
      help,
      labelNames: LABELS,
      registers: [registry],
      collect() {
        this.reset();
        for (const each of all()) this.inc(labelsOf(each), valueOf(each));
      },
    });
  const counted = (name: keyof Destination['counters'], help: string, metricName: string) =>
    metric(Counter, metricName, help, ({ destination }) => destination.counters[name]);
  counted('samples', 'Samples sent to remote storage.', 'samples_total');
  counted('failed', 'Samples that remote storage refused.', 'samples_failed_total');
  counted('retried', 'Samples sent again after an error.', 'samples_retried_total');
  counted('exemplars', 'Exemplars sent to remote storage.', 'exemplars_total');
  counted('metadata', 'Entries of metadata sent to remote storage.', 'metadata_total');
  counted('bytes', 'Compressed bytes of samples sent to remote storage.', 'bytes_total');
  metric(Counter, 'samples_dropped_total', 'Samples that were too old when they were added.', ({ queue }) =>
    queue.dropped(),
  );
  metric(Gauge, 'shards', 'Requests that may run at the same time.', ({ queue }) => queue.shards());
  metric(
    Gauge,
    'queue_highest_sent_timestamp_seconds',
    'Timestamp up to which all samples have been sent.',
    ({ queue }) => queue.position().until / 1000,
  );
  metric(
    Gauge,
    'highest_timestamp_in_seconds',
    'Timestamp up to which samples can be sent.',
    () => highest() / 1000,
  );
};

/** Sends all samples to the servers of `remote_write`. */
export const createRemoteWriting = (options: RemoteWritingOptions) => {
  const { clock, samples, pause, keep, onGap } = options;
  let configured: readonly RemoteWriteConfig[] = [];
  let running: readonly Running[] = [];
  let kept = new Map<string, Position>();
  let metadata: { readonly readAt: Ms; readonly all: Promise<readonly MetricMetadata[]> } | null = null;

  const settled = (): Ms =>
    Math.min(clock.wall() - SETTLED_MS, (options.oldestScrape() ?? Number.POSITIVE_INFINITY) - 1);
  register(options.registry, () => running, settled);

  /** The metadata that all destinations share, read again when they are older than `maxAgeMs`. */
  const metadataSince = async (maxAgeMs: Ms): Promise<readonly MetricMetadata[]> => {
    const now = clock.mono();
    if (metadata === null || now - metadata.readAt >= maxAgeMs)
      metadata = { readAt: now, all: options.scheduler.run('query', byMetric(options.metadata())) };
    const all = await metadata.all;
    if (all.length === 0) metadata = null; // nothing was scraped yet
    return all;
  };

  const labelsFor =
    ({ name }: RemoteWriteConfig) =>
    (series: Labels): Labels | null => {
      const own = options.replicaLabels?.(name, series);
      return own === null ? null : { ...options.config().externalLabels, ...own };
    };
  const begin = (config: RemoteWriteConfig): Running => {
    const lost = createLostSamples(kept.get(config.name)?.loss ?? null);
    const destination = createDestination(config, {
      ...options,
      onLoss: (series, error) => {
        lost.add(series, { at: clock.wall(), error });
        taskFailed(`remote_write to ${config.name}`, `samples are lost: ${error}`, { everyMs: LOSS_MS });
      },
    });
    const queue = createRemoteQueue({
      ...options,
      config,
      destination,
      externalLabels: labelsFor(config),
      oldest: () => {
        const { samplesMs } = options.config().storage;
        return samplesMs === null ? 0 : clock.wall() - samplesMs;
      },
      metadata: () => metadataSince(config.metadataMs ?? 0),
      onGap: (from, to) => onGap(config.name, from, to),
      start: kept.get(config.name) ?? { until: settled(), record: samples.records().last, late: null },
    });
    const now = clock.mono();
    return {
      config,
      destination,
      queue,
      lost,
      stopping: new AbortController(),
      turn: null,
      nextAt: now,
      metadataAt: now,
      exemplars: { sent: samples.exemplars.added, due: samples.exemplars.added },
      kept: '',
    };
  };
  /** Applies the configuration. A destination whose settings changed continues where it was. */
  const follow = (): void => {
    const next = options.config().remoteWrites;
    if (next === configured) return;
    configured = next;
    const same = new Map(running.map((each) => [JSON.stringify(each.config), each]));
    for (const each of running) kept.set(each.config.name, positionOf(each));
    const before = running;
    running = next.map((config) => same.get(JSON.stringify(config)) ?? begin(config));
    for (const each of before)
      if (!running.includes(each)) {
        each.stopping.abort();
        each.destination.close();
      }
    kept = new Map();
  };

  const sendMetadata = async ({ config, destination }: Running, signal: AbortSignal): Promise<void> => {
    const all = await metadataSince(config.metadataMs ?? 0);
    for (let i = 0; i < all.length; i += config.metadataPerSend)
      await destination.send([], all.slice(i, i + config.metadataPerSend), signal);
  };
  const turn = async (entry: Running, stopping: AbortSignal): Promise<void> => {
    const { config, destination, queue } = entry;
    const { signal } = entry.stopping;
    let isBehind = true;
    while (isBehind && !stopping.aborted) isBehind = await queue.advance(settled(), signal);
    if (config.sendsExemplars) await sendExemplars(entry, samples.exemplars, labelsFor(config), signal);
    const now = clock.mono();
    if (config.metadataMs === null || destination.version() === 2 || now < entry.metadataAt) return;
    entry.metadataAt = now + config.metadataMs;
    await sendMetadata(entry, signal);
  };
  const startTurn = (entry: Running, stopping: AbortSignal): void => {
    const now = clock.mono();
    if (entry.turn !== null || now < entry.nextAt) return;
    entry.nextAt = now + entry.config.batchMs;
    entry.turn = turn(entry, stopping)
      .catch((cause: unknown) =>
        taskFailed(`remote_write to ${entry.config.name}`, cause, { everyMs: entry.config.batchMs }),
      )
      .finally(() => {
        entry.turn = null;
      });
  };
  const keepPositions = async (): Promise<void> => {
    for (const entry of running) {
      const position = JSON.stringify(positionOf(entry));
      if (position === entry.kept) continue;
      await keep(entry.config.name, position);
      entry.kept = position;
    }
  };

  return {
    /** The last samples that a destination refused for good. @param metric absent: of any */
    lastLoss: (name: string, metric?: string): Loss | null =>
      running.find(({ config }) => config.name === name)?.lost.last(metric) ?? null,
    status: (): RemoteWriteStatus[] =>
      running.map(({ config, destination, queue, lost }) => {
        const loss = lost.last();
        const { until } = queue.position();
        return {
          name: config.name,
          url: maskUrl(config.url),
          version: destination.version(),
          sentUntil: until,
          behindMs: Math.max(0, settled() - until),
          error:
            destination.error() ??
            destination.retryError() ??
            (loss !== null && clock.wall() - loss.at < LOSS_MS ? loss.error : null),
          shards: queue.shards(),
          samples: destination.counters.samples,
          failed: destination.counters.failed,
          dropped: queue.dropped(),
        };
      }),
    /** @param positions of an earlier run, by name */
    run: async (positions: ReadonlyMap<string, string>, signal: AbortSignal): Promise<void> => {
      for (const [name, text] of positions) {
        const position = parsePosition(text);
        if (position !== null) kept.set(name, position);
      }
      while (!signal.aborted) {
        follow();
        for (const entry of running) {
          const error = entry.destination.retryError();
          if (error !== null) taskFailed(`remote_write to ${entry.config.name}`, error);
          entry.queue.follow();
          startTurn(entry, signal);
        }
        await keepPositions().catch(() => undefined); // repeated in the next turn
        await pause(TURN_MS, signal);
      }
      // What the destinations get now isn't sent again after the restart.
      AbortSignal.timeout(FINISH_MS).addEventListener('abort', () => {
        for (const { stopping } of running) stopping.abort();
      });
      await Promise.all(running.map((entry) => entry.turn));
      await keepPositions().catch(() => undefined); // the span is sent again
      for (const { destination } of running) destination.close();
    },
  };
};
