import path from 'node:path';

import type { z } from 'zod';

import { SCRAPE_PROTOCOLS } from '#lib/metrics/exposition/negotiate.ts';
import { TEXT_PROTOCOLS } from '#lib/metrics/exposition/settings.ts';
import type { ExpositionSettings } from '#lib/metrics/exposition/settings.ts';
import { readsStarts } from '#lib/model/features.ts';
import { MAX_SCHEMA, MIN_SCHEMA } from '#lib/model/histogram.ts';
import { parseHostPort, parseScrapeAddress } from '#lib/model/host-port.ts';
import type { TargetGroup } from '#lib/model/target-group.ts';
import { formatDuration } from '#lib/model/time.ts';

import type { Path } from './access.ts';
import type { ScrapeJob, TargetSources } from './config.ts';
import { discoveriesOf, httpAccess } from './discovery-keys.ts';
import { pathText } from './reading.ts';
import type { Reading } from './reading.ts';
import type { globalKeys, limitKeys, rootKeys } from './schema.ts';
import { accessWithClass, classOf, withClass } from './scrape-classes.ts';
import type { ScrapeClass } from './scrape-classes.ts';

const DEFAULT_BODY_BYTES = 64 * 1024 * 1024;
const DEFAULT_SAMPLES = 1_000_000;

type Root = z.infer<typeof rootKeys>;
type JobKeys = NonNullable<Root['scrape_configs'] | Root['heartbeats']>[number];

/** Where the targets of a job come from. Without relabeling, all targets must be addresses. */
export const sourcesOf = (
  job: JobKeys,
  at: Path,
  reading: Reading,
): TargetSources & { readonly addresses: readonly TargetGroup[] } => {
  const { problems, warnings, places } = reading;
  const isScraped = 'job_name' in job;
  const areAddresses = job.relabel_configs.length === 0;
  const addresses = job.static_configs.map(({ targets, labels }, i) => ({
    labels,
    targets: targets.flatMap((target, j) => {
      const parsed = isScraped ? parseScrapeAddress(target) : parseHostPort(target);
      if (parsed.ok) return parsed.address;
      const path = [...at, 'static_configs', i, 'targets', j];
      if (!areAddresses) return [];
      const problem = places(path, `${pathText(path)}: ${parsed.error}`);
      // Prometheus only refuses a file for a URL. Other odd targets cost only themselves.
      if (isScraped && !/^$|[/@]/.test(target)) warnings.push({ ...problem, failsCheck: true });
      else problems.push(problem);
      return [];
    }),
  }));
  return {
    discoveries: discoveriesOf(job, at, areAddresses, reading),
    relabel: job.relabel_configs,
    addresses,
  };
};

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
