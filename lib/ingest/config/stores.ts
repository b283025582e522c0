import { z } from 'zod';

import type { Reading } from '#lib/config/reading.ts';
import { namesOf, remoteKeys, serverOf } from '#lib/config/remote-keys.ts';
import type { Remote, RemoteServer } from '#lib/config/remote-keys.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { metricStoreKeys } from '#lib/metrics/config/metric-store.ts';

/** An entry of `read_from.traces`. */
export interface TraceStore extends RemoteServer {
  readonly type: 'tempo' | 'jaeger' | 'clickhouse';
}

/** An entry of `read_from.logs`. */
export interface LogStore extends RemoteServer {
  readonly type: 'loki' | 'victorialogs' | 'clickhouse';
  /** Also for the time of which there are lines here. */
  readonly readsRecent: boolean;
}

export interface Forwards {
  readonly traces: readonly (RemoteServer & { readonly type: 'otlp' | 'clickhouse' })[];
  readonly logs: readonly (RemoteServer & Pick<LogStore, 'type'>)[];
}

export interface Stores {
  readonly traces: readonly TraceStore[];
  readonly logs: readonly LogStore[];
}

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

/** Servers whose metrics, traces and logs pages show. */
export const readFromKeys = z.strictObject({
  metrics: metricStoreKeys.default([]),
  traces: z
    .array(z.strictObject({ ...storeKeys, type: z.enum(['tempo', 'jaeger', 'clickhouse']) }))
    .default([]),
  logs: z
    .array(z.strictObject({ ...storeKeys, type: logsType, read_recent: flag.default(false) }))
    .default([]),
});
type ReadFrom = z.infer<typeof readFromKeys>;

export const forwards = ({ traces, logs }: Forward, reading: Reading): Forwards => {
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

export const readFrom = ({ traces, logs }: ReadFrom, reading: Reading): Stores => {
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
