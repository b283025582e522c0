import path from 'node:path';

import type { z } from 'zod';

import type { CommonConfig } from '#lib/config/common.ts';
import { duplicates } from '#lib/config/duplicates.ts';
import type { Reading } from '#lib/config/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import type { OtlpSettings } from '../otlp/series.ts';
import { globalKeys } from './keys.ts';
import type { metricKeys } from './keys.ts';
import { otlpKeys, otlpSettings } from './otlp-keys.ts';
import { remoteReads, remoteWrites } from './remote.ts';
import type { RemoteReadConfig, RemoteWriteConfig } from './remote.ts';
import { scrapeClasses } from './scrape-classes.ts';
import { scrapeJobsInFiles } from './scrape-config-files.ts';
import { scrapeJobs } from './scrape-jobs.ts';
import type { ScrapeJob } from './scrape-jobs.ts';
import type { SampleStorageConfig } from './storage.ts';
import { metricStore, withRetriesFor } from './metric-store.ts';
import type { MetricStore, metricStoreKeys } from './metric-store.ts';

export interface MetricBlocks {
  /** The default interval for rule groups without their own. */
  readonly evaluationIntervalMs: Ms;
  /** How far back groups evaluate their rules if they don't say it themselves. */
  readonly ruleQueryOffsetMs: Ms;
  /** The file that gets a line for each query; null: none. */
  readonly queryLogFile: string | null;
  readonly scrapes: readonly ScrapeJob[];
  /** Servers that get all samples. */
  readonly remoteWrites: readonly RemoteWriteConfig[];
  /** Servers that queries also read. */
  readonly remoteReads: readonly RemoteReadConfig[];
  /** The server that evaluates PromQL instead of this monitor; null: none. */
  readonly metricStore: MetricStore | null;
  /** How metrics of OpenTelemetry are converted. */
  readonly otlp: OtlpSettings;
}

const EVALUATION_MS = 60_000;

export const readMetricBlocks = (
  root: z.infer<typeof metricKeys>,
  stores: z.infer<typeof metricStoreKeys>,
  reading: Reading,
): MetricBlocks => {
  const { problems, places, access } = reading;
  const global = root.global ?? globalKeys.parse({});
  if ((global.scrape_timeout ?? 0) > global.scrape_interval)
    problems.push(
      places(['global', 'scrape_timeout'], 'scrape_timeout is longer than scrape_interval; make it shorter'),
    );
  const defaults = { global, classes: scrapeClasses(root.scrape_classes ?? [], reading) };
  const own = scrapeJobs(root.scrape_configs ?? [], defaults, reading);
  const scrapes = [...own, ...scrapeJobsInFiles(root.scrape_config_files ?? [], own, defaults, reading)];
  problems.push(
    ...duplicates(own, 'scrape_configs', 'scrape job', places),
    ...duplicates(root.scrape_classes ?? [], 'scrape_classes', 'scrape class', places),
  );
  const writes = remoteWrites(root.remote_write ?? [], reading);
  const store = metricStore(stores, writes, scrapes, reading);
  return {
    evaluationIntervalMs: root.global?.evaluation_interval ?? EVALUATION_MS,
    ruleQueryOffsetMs: global.rule_query_offset,
    queryLogFile:
      global.query_log_file === undefined ? null : path.resolve(access.folder, global.query_log_file),
    scrapes,
    remoteWrites: withRetriesFor(store, writes, reading),
    metricStore: store,
    remoteReads: remoteReads(root.remote_read ?? [], reading),
    otlp: otlpSettings(root.otlp ?? otlpKeys.parse({})),
  };
};

/** What scrapes, samples and queries need of the configuration. */
export interface MetricsConfig extends CommonConfig, MetricBlocks {
  readonly storage: SampleStorageConfig;
}
