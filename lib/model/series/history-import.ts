import { z } from 'zod';

/** The largest request with samples, uncompressed. */
export const MAX_IMPORT_BYTES = 32 * 1024 * 1024;

/** What became of the samples of a request. */
export const ImportCountsSchema = z.object({
  stored: z.int(),
  known: z.int().describe('the series has samples for that time already'),
  recent: z.int().describe('left out: rules would take them for the present'),
  deleted: z.int().describe('left out: `delete_series` has deleted that time'),
  invalid: z.int().describe('left out: invalid labels or histograms'),
});
export type ImportCounts = z.infer<typeof ImportCountsSchema>;

export const NOTHING_IMPORTED: Readonly<ImportCounts> = {
  stored: 0,
  known: 0,
  recent: 0,
  deleted: 0,
  invalid: 0,
};

export const ImportProgressSchema = z.object({
  copied: z
    .object({ fromMs: z.int(), toMs: z.int() })
    .nullable()
    .describe('the time that an unfinished import has copied; null: none is unfinished'),
});
export type ImportProgress = z.infer<typeof ImportProgressSchema>;

export const ImportStatusSchema = ImportProgressSchema.extend({
  retentionMs: z
    .number()
    .nullable()
    .describe('how long all samples are kept; null: until they take too much space'),
});
export type ImportStatus = z.infer<typeof ImportStatusSchema>;
