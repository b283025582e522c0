import { z } from 'zod';

import { duration, positive } from '#lib/model/duration-schema.ts';
import { flag, numeric } from '#lib/model/scalar.ts';

import { maskUrl } from '#lib/model/secret.ts';
import type { Config, RemoteReadConfig, RemoteWriteConfig } from './config.ts';
import { httpKeys, httpOptionsOf } from './http-keys.ts';
import type { Reading } from './reading.ts';
import { relabelList } from './relabel-keys.ts';

const url = z.url({ protocol: /^https?$/, error: 'isn’t an http or https URL' });
const count = numeric(z.int().min(1));

const remoteKeys = {
  url,
  name: z.string().min(1).optional(),
  headers: z.record(z.string(), z.string()).default({}),
  ...httpKeys,
};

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

const logsType = z.enum(['loki', 'victorialogs', 'clickhouse']).default('loki');
const destinationKeys = { ...remoteKeys, remote_timeout: positive.default(30_000) };

/** Servers that also get the received spans and log lines. */
export const forwardKeys = z.strictObject({
  traces: z
    .array(z.strictObject({ ...destinationKeys, type: z.enum(['otlp', 'clickhouse']).default('otlp') }))
    .default([]),
  logs: z.array(z.strictObject({ ...destinationKeys, type: logsType })).default([]),
});
type Forward = z.infer<typeof forwardKeys>;

const storeKeys = { ...remoteKeys, remote_timeout: positive.default(10_000) };

/** Servers whose traces and logs pages also show. */
export const readFromKeys = z.strictObject({
  traces: z
    .array(z.strictObject({ ...storeKeys, type: z.enum(['tempo', 'jaeger', 'clickhouse']) }))
    .default([]),
  logs: z
    .array(z.strictObject({ ...storeKeys, type: logsType, read_recent: flag.default(false) }))
    .default([]),
});
type ReadFrom = z.infer<typeof readFromKeys>;

type Remote =
  | z.infer<typeof remoteWriteKeys | typeof remoteReadKeys>[number]
  | (Forward | ReadFrom)['traces' | 'logs'][number];

const serverOf = (
  entry: Remote,
  at: readonly (string | number)[],
  { access }: Reading,
): Pick<RemoteWriteConfig, 'url' | 'timeoutMs' | 'access'> => {
  const http = httpOptionsOf(entry, at, access);
  return {
    url: entry.url,
    timeoutMs: entry.remote_timeout,
    access: {
      ...access.read(entry, at),
      http: { ...http, headers: { ...entry.headers, ...http.headers } },
    },
  };
};

/** A name for each entry. Those without one are named by their URL, and counted if several have the same. */
const namesOf = (
  entries: readonly Remote[],
  block: readonly string[],
  { problems, places }: Reading,
): string[] => {
  const counts = new Map<string, number>();
  return entries.map(({ name, url: address }, i) => {
    const id = name ?? maskUrl(address); // names are shown
    const count = (counts.get(id) ?? 0) + 1;
    counts.set(id, count);
    if (count > 1 && name !== undefined)
      problems.push(places([...block, i], `there are two entries ${id}; give each its own name`));
    return count === 1 ? id : `${id} (${count})`;
  });
};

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

export const forwards = ({ traces, logs }: Forward, reading: Reading): Config['forward'] => {
  const listOf = <Type>(kind: 'traces' | 'logs', entries: readonly (Remote & { readonly type: Type })[]) => {
    const names = namesOf(entries, ['forward', kind], reading);
    return entries.map((entry, i) => ({
      name: names[i] ?? '',
      type: entry.type,
      ...serverOf(entry, ['forward', kind, i], reading),
    }));
  };
  return { traces: listOf('traces', traces), logs: listOf('logs', logs) };
};

export const readFrom = ({ traces, logs }: ReadFrom, reading: Reading): Config['readFrom'] => {
  const traceNames = namesOf(traces, ['read_from', 'traces'], reading);
  const logNames = namesOf(logs, ['read_from', 'logs'], reading);
  return {
    traces: traces.map((entry, i) => ({
      name: traceNames[i] ?? '',
      type: entry.type,
      ...serverOf(entry, ['read_from', 'traces', i], reading),
    })),
    logs: logs.map((entry, i) => ({
      name: logNames[i] ?? '',
      type: entry.type,
      readsRecent: entry.read_recent,
      ...serverOf(entry, ['read_from', 'logs', i], reading),
    })),
  };
};
