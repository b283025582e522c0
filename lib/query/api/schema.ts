import { z } from 'zod';

const seconds = z.number();
/** One series in the `result` of `/api/v1/query_range`. Numbers and native histograms are listed apart. */
export const MatrixSeriesSchema = z.object({
  metric: z.record(z.string(), z.string()),
  values: z.array(z.tuple([seconds, z.string()])).optional(),
  histograms: z
    .array(
      z.tuple([
        seconds,
        z.object({
          count: z.string(),
          sum: z.string(),
          /** Which bounds are included, the lower and the upper bound, and the count. */
          buckets: z.array(z.tuple([z.number(), z.string(), z.string(), z.string()])).optional(),
        }),
      ]),
    )
    .optional(),
});
export type MatrixSeriesDto = z.infer<typeof MatrixSeriesSchema>;
