import { z } from 'zod';

import { flagSettings } from '#lib/config/flag-settings.ts';
import type { Reading } from '#lib/config/reading.ts';
import { size } from '#lib/config/value-keys.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { numeric, percentage } from '#lib/model/yaml/scalar.ts';
import type { Ms } from '#lib/model/time.ts';

const DAY_MS = 86_400_000;

const retentionKeys = z.strictObject({
  time: duration.optional(),
  size: size.optional(),
  percentage: percentage(z.number().min(0).max(100)).optional(),
});

/** The keys for samples in `storage`. */
export const sampleStorageKeys = z.strictObject({
  retention: retentionKeys.optional(),
  retention_5m: duration.optional(),
  retention_1h: duration.optional(),
  tsdb: z
    .strictObject({ retention: retentionKeys.optional(), out_of_order_time_window: duration.optional() })
    .optional(),
  max_series: numeric(z.int().min(1000)).optional(),
  exemplars: z.strictObject({ max_exemplars: numeric(z.int()).optional() }).optional(),
});

export interface SampleStorageConfig {
  /** How long events are kept. */
  readonly retentionMs: Ms;
  /** How long samples are kept; null: only their size is limited. */
  readonly samplesMs: Ms | null;
  /** How long samples are kept that are thinned to five minutes, and to an hour. */
  readonly thinnedMs: readonly [fiveMinutes: Ms, hour: Ms];
  /** The oldest samples are deleted if all take more disk space than this; null: no limit. */
  readonly maxBytes: number | null;
  /** The same, in percent of the disk. */
  readonly maxPercentage: number | null;
  /** How much older than the newest one a pushed sample of a series may be. */
  readonly outOfOrderMs: Ms;
  /** For all targets together, in memory; null: depends on the available memory. */
  readonly maxSeries: number | null;
  readonly maxExemplars: number;
}

/** Prometheus's default. */
const MAX_EXEMPLARS = 100_000;
const RETENTION_MS = 15 * DAY_MS;
export const sampleStorage = (
  keys: z.infer<typeof sampleStorageKeys> | null | undefined,
  { warnings, places }: Reading,
): SampleStorageConfig => {
  const flags = flagSettings();
  const retention = { ...flags.retention, ...(keys?.retention ?? keys?.tsdb?.retention) };
  for (const key of ['time', 'size'] as const)
    if (flags.retention[key] !== undefined && flags.retention[key] !== retention[key])
      warnings.push(
        places(['storage'], `--storage.tsdb.retention.${key} has no effect, because this file sets it`),
      );
  if (keys?.retention !== undefined && keys.tsdb?.retention !== undefined)
    warnings.push(
      places(
        ['storage', 'tsdb', 'retention'],
        'retention has no effect here, because storage.retention replaces it',
      ),
    );
  // As in Prometheus, a limit for the size replaces the default time, and 0 stands for no limit.
  const isLimited = Boolean(retention.size) || Boolean(retention.percentage) || retention.time === 0;
  return {
    retentionMs: retention.time || RETENTION_MS,
    samplesMs: retention.time || (isLimited ? null : RETENTION_MS),
    thinnedMs: [keys?.retention_5m ?? 90 * DAY_MS, keys?.retention_1h ?? 730 * DAY_MS],
    maxBytes: retention.size || null,
    maxPercentage: retention.percentage || null,
    outOfOrderMs: keys?.tsdb?.out_of_order_time_window ?? 0,
    maxSeries: keys?.max_series ?? null,
    maxExemplars: keys?.exemplars?.max_exemplars ?? MAX_EXEMPLARS,
  };
};
