import { z } from 'zod';

import { size } from '#lib/config/value-keys.ts';
import { duration } from '#lib/model/yaml/duration-schema.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';
import type { Ms } from '#lib/model/time.ts';

const DAY_MS = 86_400_000;

/** The keys for spans in `storage`. */
export const traceStorageKeys = z.strictObject({
  time: duration.optional(),
  size: size.optional(),
  max_per_second: numeric(z.number().positive()).optional(),
});

/** How long spans are kept, and how much space they may take. Ordinary traces are sampled above `maxPerSecond`. */
export interface TraceStorageConfig {
  readonly retentionMs: Ms;
  readonly maxBytes: number;
  readonly maxPerSecond: number | null;
}

/** Traces are read soon after something went wrong, and there may be many. */
const TRACES_MS = 7 * DAY_MS;
const TRACES_BYTES = 10 * 1024 ** 3;
export const traceStorage = (
  keys: z.infer<typeof traceStorageKeys> | null | undefined,
): TraceStorageConfig => ({
  retentionMs: keys?.time ?? TRACES_MS,
  maxBytes: keys?.size ?? TRACES_BYTES,
  maxPerSecond: keys?.max_per_second ?? null,
});
