import { z } from 'zod';

import { size } from '#lib/config/value-keys.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import type { Ms } from '#lib/model/time.ts';

const DAY_MS = 86_400_000;

/** The keys for log lines in `storage`. */
export const logStorageKeys = z.strictObject({ time: duration.optional(), size: size.optional() });

/** How long log lines are kept, and how much space they may take. */
export interface LogStorageConfig {
  readonly retentionMs: Ms;
  readonly maxBytes: number;
}

const LOGS_MS = 7 * DAY_MS;
const LOGS_BYTES = 10 * 1024 ** 3;
export const logStorage = (keys: z.infer<typeof logStorageKeys> | null | undefined): LogStorageConfig => ({
  retentionMs: keys?.time ?? LOGS_MS,
  maxBytes: keys?.size ?? LOGS_BYTES,
});
