import path from 'node:path';

import type { z } from 'zod';

import type { Path } from '#lib/config/access.ts';
import type { Reading } from '#lib/config/reading.ts';
import { httpAccess } from '#lib/discovery/config/keys.ts';
import { sourcesOf } from '#lib/discovery/config/sources.ts';
import type { TargetSources } from '#lib/discovery/config/sources.ts';
import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import type { RelabelRule } from '#lib/discovery/relabel/relabel.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { readsStarts } from '#lib/model/series/features.ts';
import { MAX_SCHEMA, MIN_SCHEMA } from '#lib/model/series/histogram.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { SCRAPE_PROTOCOLS } from '../exposition/negotiate.ts';
import { TEXT_PROTOCOLS } from '../exposition/settings.ts';
import type { ExpositionSettings } from '../exposition/settings.ts';
import type { globalKeys, limitKeys, metricKeys } from './keys.ts';
import { accessWithClass, classOf, withClass } from './scrape-classes.ts';
import type { ScrapeClass } from './scrape-classes.ts';

const DEFAULT_BODY_BYTES = 64 * 1024 * 1024;
const DEFAULT_SAMPLES = 1_000_000;

type Root = z.infer<typeof metricKeys>;
/** The factor between two bucket bounds is at least this one. Lower schemas have larger factors. */
const schemaFor = (factor: number): number =>
  factor <= 1
    ? MAX_SCHEMA
    : Math.max(MIN_SCHEMA, Math.min(MAX_SCHEMA, Math.floor(-Math.log2(Math.log2(factor)))));

type GlobalKeys = z.infer<typeof globalKeys>;
type ScrapeKeys = NonNullable<Root['scrape_configs']>[number];

/** How the targets of a job write their metrics, as in Prometheus. */
const expositionOf = (job: ScrapeKeys, global: GlobalKeys): ExpositionSettings => {
  const isOn = (
    name:
      | 'scrape_native_histograms'
      | 'convert_classic_histograms_to_nhcb'
      | 'always_scrape_classic_histograms'
      | 'extra_scrape_metrics',
  ): boolean => job[name] ?? global[name] ?? false;
  const readsNative = isOn('scrape_native_histograms');
  const hasLegacyNames =
    (job.metric_name_validation_scheme ?? global.metric_name_validation_scheme) === 'legacy';
  // A job with its own rule for names doesn't inherit the way to escape them.
  const inherited =
    job.metric_name_validation_scheme === undefined ? global.metric_name_escaping_scheme : undefined;
  return {
    protocols:
      job.scrape_protocols ??
      global.scrape_protocols ??
      (readsNative || readsStarts() ? SCRAPE_PROTOCOLS : TEXT_PROTOCOLS),
    fallbackProtocol: job.fallback_scrape_protocol ?? null,
    escaping:
      job.metric_name_escaping_scheme ?? inherited ?? (hasLegacyNames ? 'underscores' : 'allow-utf-8'),
    hasLegacyNames,
    histograms: {
      readsNative,
      convertsClassic: isOn('convert_classic_histograms_to_nhcb'),
      keepsClassic: isOn('always_scrape_classic_histograms'),
      maxBuckets: job.native_histogram_bucket_limit,
      maxSchema: schemaFor(job.native_histogram_min_bucket_factor),
    },
    tracksTimestamps: job.track_timestamps_staleness,
    reportsLimits: isOn('extra_scrape_metrics'),
  };
};

/** Files that `promtool check config` insists on. */
const CHECKED_FILE = /^(?:credentials|bearer_token|cert|key)_file$/;

/** As in Prometheus, a file that doesn't exist yet only fails the scrapes that need it. */
const jobAccess = (
  job: ScrapeKeys,
  at: Path,
  { access, warnings, places }: Reading,
): Pick<ScrapeJob, 'access' | 'refusal'> => {
  const missing: string[] = [];
  const tolerant = access.tolerating((key, file) => {
    if (CHECKED_FILE.test(String(key.at(-1)))) return null;
    missing.push(`${file} doesn’t exist`);
    warnings.push(
      places(key, `${file} doesn’t exist; the targets of job ${job.job_name} are down until you create it`),
    );
    return '';
  });
  const read = httpAccess(job, at, tolerant);
  return { access: read, ...(missing.length === 0 ? {} : { refusal: missing.join('; ') }) };
};

const TIMEOUT_MS = 10_000;

/** What the jobs of all files inherit. */
export interface ScrapeDefaults {
  readonly global: GlobalKeys;
  readonly classes: readonly ScrapeClass[];
}

/** The scrape jobs of one file. */
export const scrapeJobs = (
  jobs: NonNullable<Root['scrape_configs']>,
  { global, classes }: ScrapeDefaults,
  reading: Reading,
): ScrapeJob[] => {
  const { problems, places, access } = reading;
  const globalTimeoutMs = global.scrape_timeout ?? Math.min(TIMEOUT_MS, global.scrape_interval);
  return jobs.map((written, index) => {
    const scrapeClass = classOf(written, ['scrape_configs', index], classes, reading);
    const job = scrapeClass === null ? written : withClass(written, scrapeClass);
    const intervalMs = job.scrape_interval ?? global.scrape_interval;
    const timeoutMs = job.scrape_timeout ?? Math.min(globalTimeoutMs, intervalMs);
    if (timeoutMs > intervalMs)
      problems.push(
        places(
          ['scrape_configs', index, 'scrape_timeout'],
          `scrape_timeout ${formatDuration(timeoutMs)} is longer than scrape_interval ${formatDuration(intervalMs)} of job ${job.job_name}; make it shorter`,
        ),
      );
    const failureLog = job.scrape_failure_log_file ?? global.scrape_failure_log_file;
    const limitOf = (name: keyof typeof limitKeys): number => job[name] || global[name];
    const exposition = expositionOf(job, global);
    if (exposition.hasLegacyNames && exposition.escaping === 'allow-utf-8')
      problems.push(
        places(
          ['scrape_configs', index, 'metric_name_escaping_scheme'],
          `metric_name_escaping_scheme allow-utf-8 of job ${job.job_name} needs metric_name_validation_scheme: utf8`,
        ),
      );
    const { discoveries, relabel } = sourcesOf(job, ['scrape_configs', index], reading);
    const { access: own, ...refused } = jobAccess(job, ['scrape_configs', index], reading);
    return {
      name: job.job_name,
      ...refused,
      intervalMs,
      timeoutMs,
      scheme: job.scheme,
      path: job.metrics_path,
      params: job.params,
      honorLabels: job.honor_labels,
      honorTimestamps: job.honor_timestamps,
      compression: job.enable_compression,
      exposition,
      failureLog: failureLog === undefined ? null : path.resolve(access.folder, failureLog),
      access: scrapeClass === null ? own : accessWithClass(job, own, scrapeClass),
      limits: {
        bodyBytes: limitOf('body_size_limit') || DEFAULT_BODY_BYTES,
        samples: limitOf('sample_limit') || DEFAULT_SAMPLES,
        labels: limitOf('label_limit') || 10_000,
        labelName: limitOf('label_name_length_limit') || 65_536,
        labelValue: limitOf('label_value_length_limit') || 1_048_576,
      },
      metricRelabel: job.metric_relabel_configs,
      targetLimit: limitOf('target_limit'),
      keepDropped: limitOf('keep_dropped_targets'),
      groups: job.static_configs,
      discoveries,
      relabel,
    };
  });
};

export interface ScrapeJob extends TargetSources {
  readonly name: string;
  /** Why every scrape fails without a request; absent: there is no such reason. */
  readonly refusal?: string | null;
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  readonly scheme: 'http' | 'https';
  readonly path: string;
  readonly params: Readonly<Record<string, readonly string[]>>;
  readonly honorLabels: boolean;
  /** Whether samples keep timestamps from the target. */
  readonly honorTimestamps: boolean;
  readonly compression: boolean;
  readonly exposition: ExpositionSettings;
  /** The file that gets a line for each failed scrape; null: none. */
  readonly failureLog: string | null;
  readonly access: Access;
  readonly limits: {
    readonly bodyBytes: number;
    readonly samples: number;
    readonly labels: number;
    readonly labelName: number;
    readonly labelValue: number;
  };
  /** Before relabeling. */
  readonly groups: readonly DiscoveredGroup[];
  readonly metricRelabel: readonly RelabelRule[];
  /** If there are more targets than this, none is scraped; 0: no limit. */
  readonly targetLimit: number;
  /** How many dropped targets to list; 0: all. */
  readonly keepDropped: number;
}
