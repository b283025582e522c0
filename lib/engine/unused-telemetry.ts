import { readdirSync, statSync } from 'node:fs';
import path from 'node:path';

import type { Config } from '#lib/settings/config.ts';
import { JOURNAL, JOURNALLED_FOLDERS } from '#lib/storage/contents.ts';
import type { Alias } from '#lib/traces/service/aliases.ts';

import type { TelemetryServices } from './services.ts';

/** Whether traces or logs are received on other ports, forwarded, or read from other stores. */
export const configuresTelemetry = ({ listenPush, forward, readFrom }: Config): boolean =>
  [...Object.values(listenPush), forward.traces, forward.logs, readFrom.traces, readFrom.logs].some(
    (entries: readonly unknown[]) => entries.length > 0,
  );

/** Whether a data folder has spans or log lines. Also true if that can't be read, so that the thread reports it. */
export const storesTelemetry = (folder: string): boolean =>
  [...JOURNALLED_FOLDERS, 'forward'].some((name) => {
    try {
      // Every start of the thread leaves an empty journal.
      return readdirSync(path.join(folder, name)).some(
        (file) => !JOURNAL.test(file) || statSync(path.join(folder, name, file)).size > 0,
      );
    } catch (cause) {
      return !(cause instanceof Error && 'code' in cause && cause.code === 'ENOENT');
    }
  });

const FORMATS = ['otlp-traces', 'zipkin', 'syslog', 'loki', 'otlp-logs', 'ndjson'] as const;
const NONE = { total: 0, ofNodes: 0 };

/** What thread `telemetry` answers while nothing was configured, stored or sent. Pages ask this in passing. */
export const unusedTelemetry = (
  aliases: () => readonly Alias[],
): { readonly [Name in keyof TelemetryServices]?: Partial<TelemetryServices[Name]> } => ({
  push: {
    counts: () => FORMATS.map((format) => ({ format, accepted: 0, lost: [] })),
    listeners: async () => [],
    destinations: () => [],
  },
  senders: {
    status: () => ({
      senders: [],
      spans: NONE,
      lines: NONE,
      aliases: aliases().map(([name, node]) => ({ name, node })),
    }),
  },
  traces: {
    search: async ({ from }) => ({ traces: [], searchedFrom: from }),
    services: async () => [],
    attributeKeys: async () => [],
    unread: () => [],
    storage: async () => ({ spans: 0, bytes: 0, from: null, columns: [], sampledOut: 0, damages: [] }),
  },
  logs: {
    storage: async () => ({ lines: 0, bytes: 0, diskBytes: 0, oldest: null, newest: null, damages: [] }),
  },
});
