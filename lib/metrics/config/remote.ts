import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import { count, namesOf, remoteKeys, serverOf } from '#lib/config/remote-keys.ts';
import type { RemoteServer } from '#lib/config/remote-keys.ts';
import { relabelList } from '#lib/discovery/config/relabel-keys.ts';
import type { RelabelRule } from '#lib/discovery/relabel/relabel.ts';
import { duration, positive } from '#lib/model/yaml/duration-schema.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import type { Ms } from '#lib/model/time.ts';

/** An entry of `remote_write`. */
export interface RemoteWriteConfig extends RemoteServer {
  readonly relabel: readonly RelabelRule[];
  /** The version of the protocol to begin with. */
  readonly version: 1 | 2;
  readonly sendsHistograms: boolean;
  readonly sendsExemplars: boolean;
  /** How many requests run at the same time. */
  readonly minShards: number;
  readonly maxShards: number;
  readonly batchSamples: number;
  readonly batchMs: Ms;
  readonly minBackoffMs: Ms;
  readonly maxBackoffMs: Ms;
  /** Whether samples are sent again after a response with status 429. */
  readonly retriesRateLimit: boolean;
  /** Older samples aren't sent; null: all are. */
  readonly maxAgeMs: Ms | null;
  /** How often metadata is sent; null: never. */
  readonly metadataMs: Ms | null;
  readonly metadataPerSend: number;
}

/** An entry of `remote_read`. */
export interface RemoteReadConfig extends RemoteServer {
  /** Whether it is also read for times that are stored here. */
  readonly readsRecent: boolean;
  readonly requiredMatchers: Labels;
  readonly filtersExternalLabels: boolean;
}

const queueKeys = z
  .strictObject({
    max_shards: count.default(50),
    min_shards: count.default(1),
    max_samples_per_send: count.default(2000),
    batch_send_deadline: positive.default(5000),
    min_backoff: positive.default(30),
    max_backoff: positive.default(5000),
    retry_on_http_429: flag.default(false),
    sample_age_limit: duration.default(0),
  })
  .refine((queue) => queue.min_shards <= queue.max_shards, {
    path: ['min_shards'],
    error: 'is more than max_shards',
  })
  .refine((queue) => queue.min_backoff <= queue.max_backoff, {
    path: ['min_backoff'],
    error: 'is longer than max_backoff',
  });

const metadataKeys = z.strictObject({
  send: flag.default(true),
  send_interval: positive.default(60_000),
  max_samples_per_send: count.default(2000),
});

/** Entries of `remote_write` (Prometheus documentation, `<remote_write>`). */
export const remoteWriteKeys = z.array(
  z.strictObject({
    ...remoteKeys,
    remote_timeout: positive.default(30_000),
    write_relabel_configs: relabelList,
    protobuf_message: z
      .enum(['prometheus.WriteRequest', 'io.prometheus.write.v2.Request'])
      .default('prometheus.WriteRequest'),
    /** Version 2 always sends them. */
    send_native_histograms: flag.default(false),
    send_exemplars: flag.default(false),
    queue_config: queueKeys.default(queueKeys.parse({})),
    metadata_config: metadataKeys.default(metadataKeys.parse({})),
  }),
);

/** Entries of `remote_read` (Prometheus documentation, `<remote_read>`). */
export const remoteReadKeys = z.array(
  z.strictObject({
    ...remoteKeys,
    remote_timeout: positive.default(60_000),
    read_recent: flag.default(false),
    required_matchers: z.record(z.string(), z.string()).default({}),
    filter_external_labels: flag.default(true),
  }),
);

export const remoteWrites = (
  entries: z.infer<typeof remoteWriteKeys>,
  reading: Reading,
): readonly RemoteWriteConfig[] => {
  const names = namesOf(entries, ['remote_write'], reading);
  return entries.map((entry, i) => {
    const { queue_config: queue, metadata_config: metadata } = entry;
    return {
      name: names[i] ?? '',
      ...serverOf(entry, ['remote_write', i], reading),
      relabel: entry.write_relabel_configs,
      version: entry.protobuf_message === 'prometheus.WriteRequest' ? 1 : 2,
      sendsHistograms: entry.send_native_histograms || entry.protobuf_message !== 'prometheus.WriteRequest',
      sendsExemplars: entry.send_exemplars,
      minShards: queue.min_shards,
      maxShards: queue.max_shards,
      batchSamples: queue.max_samples_per_send,
      batchMs: queue.batch_send_deadline,
      minBackoffMs: queue.min_backoff,
      maxBackoffMs: queue.max_backoff,
      retriesRateLimit: queue.retry_on_http_429,
      maxAgeMs: queue.sample_age_limit === 0 ? null : queue.sample_age_limit,
      metadataMs: metadata.send ? metadata.send_interval : null,
      metadataPerSend: metadata.max_samples_per_send,
    };
  });
};

export const remoteReads = (
  entries: z.infer<typeof remoteReadKeys>,
  reading: Reading,
): readonly RemoteReadConfig[] => {
  const names = namesOf(entries, ['remote_read'], reading);
  return entries.map((entry, i) => ({
    name: names[i] ?? '',
    ...serverOf(entry, ['remote_read', i], reading),
    readsRecent: entry.read_recent,
    requiredMatchers: entry.required_matchers,
    filtersExternalLabels: entry.filter_external_labels,
  }));
};
