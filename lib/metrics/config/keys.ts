import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import { httpKeys } from '#lib/config/http-keys.ts';
import { count, labels, scheme, size } from '#lib/config/value-keys.ts';
import { relabelList } from '#lib/discovery/config/relabel-keys.ts';
import { sources } from '#lib/discovery/config/sources.ts';
import { duration, positive } from '#lib/model/yaml/duration-schema.ts';
import { flag, numeric } from '#lib/model/yaml/scalar.ts';

import { ESCAPING_SCHEMES, SCRAPE_PROTOCOLS } from '../exposition/negotiate.ts';
import { otlpKeys } from './otlp-keys.ts';
import { remoteReadKeys, remoteWriteKeys } from './remote.ts';

/** Limits of a scrape job. 0 stands for the one in `global`, and there for none. */
export const limitKeys = {
  body_size_limit: size.default(0),
  sample_limit: count.default(0),
  label_limit: count.default(0),
  label_name_length_limit: count.default(0),
  label_value_length_limit: count.default(0),
  target_limit: count.default(0),
  keep_dropped_targets: count.default(0),
};

/** Settings of a scrape job about formats. An absent one is that of `global`. */
const formatKeys = {
  scrape_protocols: z
    .array(z.enum(SCRAPE_PROTOCOLS))
    .min(1, 'name at least one format')
    .refine((names) => new Set(names).size === names.length, 'names a format twice')
    .optional(),
  metric_name_validation_scheme: z.enum(['utf8', 'legacy']).optional(),
  metric_name_escaping_scheme: z.enum(ESCAPING_SCHEMES).optional(),
  scrape_native_histograms: flag.optional(),
  convert_classic_histograms_to_nhcb: flag.optional(),
  always_scrape_classic_histograms: flag.optional(),
  extra_scrape_metrics: flag.optional(),
};

const scrapeClassKeys = z.strictObject({
  name: z.string().min(1),
  /** Whether it applies to the jobs that name no class. */
  default: flag.default(false),
  tls_config: accessKeys.tls_config,
  authorization: accessKeys.authorization,
  relabel_configs: relabelList,
  metric_relabel_configs: relabelList,
  fallback_scrape_protocol: z.enum(SCRAPE_PROTOCOLS).optional(),
});

const scrapeKeys = z.strictObject({
  job_name: z.string().min(1),
  scrape_class: z.string().min(1).optional(),
  scrape_interval: positive.optional(),
  scrape_timeout: positive.optional(),
  scheme: scheme.default('http'),
  metrics_path: z
    .string()
    .transform((text) => (text.startsWith('/') ? text : `/${text}`))
    .default('/metrics'),
  params: z.record(z.string(), z.array(z.preprocess((value) => value ?? '', z.string()))).default({}),
  honor_labels: flag.default(false),
  enable_compression: flag.default(true),
  fallback_scrape_protocol: z.enum(SCRAPE_PROTOCOLS).optional(),
  honor_timestamps: flag.default(true),
  track_timestamps_staleness: flag.default(false),
  native_histogram_bucket_limit: count.default(0),
  native_histogram_min_bucket_factor: numeric(z.number().min(0)).default(0),
  ...formatKeys,
  metric_relabel_configs: relabelList,
  scrape_failure_log_file: z.string().min(1).optional(),
  ...limitKeys,
  ...sources,
  ...httpKeys,
});

export const globalKeys = z.strictObject({
  scrape_interval: positive.default(60_000),
  scrape_timeout: positive.optional(),
  evaluation_interval: positive.default(60_000),
  external_labels: labels.default({}),
  ...formatKeys,
  query_log_file: z.string().min(1).optional(),
  scrape_failure_log_file: z.string().min(1).optional(),
  rule_query_offset: duration.default(0),
  ...limitKeys,
});

/** The keys for metrics at the top of `quorate.yml`. */
export const metricKeys = z.strictObject({
  global: globalKeys.nullish(),
  scrape_configs: z.array(scrapeKeys).nullish(),
  scrape_classes: z.array(scrapeClassKeys).nullish(),
  scrape_config_files: z.array(z.string().min(1)).nullish(),
  remote_write: remoteWriteKeys.nullish(),
  remote_read: remoteReadKeys.nullish(),
  otlp: otlpKeys.nullish(),
});

/** A file of `scrape_config_files`. */
export const scrapeFileKeys = metricKeys.pick({ scrape_configs: true });
