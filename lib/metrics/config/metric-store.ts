import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import { remoteKeys, serverOf } from '#lib/config/remote-keys.ts';
import type { RemoteServer } from '#lib/config/remote-keys.ts';
import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';

import type { RemoteWriteConfig } from './remote.ts';
import type { ScrapeJob } from './scrape-jobs.ts';

/** The entry of `read_from.metrics`. */
export interface MetricStore extends RemoteServer {
  readonly type: 'victoriametrics' | 'mimir' | 'thanos';
  /** How long samples may take to get there. Rules read data of this age. */
  readonly delayMs: Ms;
  /** A lost sample counts for this long, within which the next one of its series is sent. */
  readonly lossMs: Ms;
  /** The names of the entries of `remote_write` that lead there. */
  readonly writtenBy: readonly string[];
  /** The name shared by monitors that write the same series; null: no other does. */
  readonly replicaGroup: string | null;
  readonly replicaLabel: string;
}

export const metricStoreKeys = z
  .array(
    z.strictObject({
      ...remoteKeys,
      type: z.enum(['victoriametrics', 'mimir', 'thanos']),
      remote_timeout: positive.default(30_000),
      write_delay: positive.optional(),
      written_by: z.array(z.string()).optional(),
      replica_group: z.string().min(1).optional(),
      replica_label: z
        .string()
        .regex(/^[a-zA-Z_]\w*$/, 'isn’t a label name; use letters, digits and _')
        .optional(),
    }),
  )
  .max(1, 'name one store: a query is evaluated in one place');

/** For Mimir's HA tracker. Its default, `cluster`, has other values in the series of monitored clusters. */
export const GROUP_LABEL = 'quorate_replica_group';

const MIN_DELAY_MS: Ms = 30_000;
/** For a batch to be sent and become searchable. */
const INGEST_MS: Ms = 15_000;
/** The usual interval of pushed samples. */
const PUSH_MS: Ms = 60_000;

/**
 * Makes the monitors of one database a replica group, unless the file names one. External labels tell sites apart that
 * were set up from one backup.
 * @param databaseId is stored in the database, since its URL may differ between replicas; undefined: there is none
 */
export const withReplicaGroup = <T extends { metricStore: MetricStore | null; externalLabels: Labels }>(
  config: T,
  databaseId: string | undefined,
): T => {
  if (databaseId === undefined || config.metricStore?.replicaGroup !== null) return config;
  const replicaGroup = hashParts([databaseId, labelsKey(config.externalLabels)]);
  return { ...config, metricStore: { ...config.metricStore, replicaGroup } };
};

export const metricStore = (
  [entry]: z.infer<typeof metricStoreKeys>,
  writes: readonly RemoteWriteConfig[],
  scrapes: readonly ScrapeJob[],
  reading: Reading,
): MetricStore | null => {
  if (entry === undefined) return null;
  const { problems, warnings, places } = reading;
  const at = ['read_from', 'metrics', 0];
  const names = writes.map(({ name }) => name);
  const writtenBy = entry.written_by ?? names;
  const replicaGroup = entry.replica_group ?? null;
  const isReplica = replicaGroup !== null || reading.writtenAt(['storage', 'postgres']) != null;
  for (const [i, name] of writtenBy.entries())
    if (!names.includes(name))
      problems.push(places([...at, 'written_by', i], `no entry of remote_write has the name ${name}`));
  if (/\/api\/v1(?:\/|$)/.test(new URL(entry.url).pathname))
    problems.push(places([...at, 'url'], 'write only the part of the URL before /api/v1'));
  if (entry.written_by === undefined && names.length === 0)
    warnings.push(
      places(at, 'queries won’t find this monitor’s samples there; add remote_write, or set written_by: []'),
    );
  if (entry.replica_label !== undefined && (!isReplica || entry.type === 'victoriametrics'))
    warnings.push(
      places(
        [...at, 'replica_label'],
        'replica_label has no effect: it is for replicas with Mimir or Thanos',
      ),
    );
  // Remote write waits for the slowest scrape.
  const waitMs =
    Math.max(0, ...scrapes.map(({ timeoutMs }) => timeoutMs)) +
    Math.max(0, ...writes.filter(({ name }) => writtenBy.includes(name)).map(({ batchMs }) => batchMs));
  return {
    ...serverOf(entry, at, reading),
    name: entry.name ?? entry.type,
    type: entry.type,
    delayMs: entry.write_delay ?? Math.max(MIN_DELAY_MS, waitMs + INGEST_MS),
    lossMs: 1.5 * Math.max(PUSH_MS, ...scrapes.map(({ intervalMs }) => intervalMs)),
    writtenBy,
    replicaGroup,
    replicaLabel: entry.replica_label ?? (entry.type === 'mimir' ? '__replica__' : 'quorate_replica'),
  };
};

/** Rules can't read what a rate limit has dropped, so writes to the store retry status 429 unless the file says otherwise. */
export const withRetriesFor = (
  store: MetricStore | null,
  writes: readonly RemoteWriteConfig[],
  reading: Reading,
): RemoteWriteConfig[] =>
  writes.map((write, i) =>
    store?.writtenBy.includes(write.name) === true &&
    reading.writtenAt(['remote_write', i, 'queue_config', 'retry_on_http_429']) == null
      ? { ...write, retriesRateLimit: true }
      : write,
  );
