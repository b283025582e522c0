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

const point = z.tuple([z.number(), z.string()]);
const histogram = MatrixSeriesSchema.shape.histograms.unwrap().element;
const labels = z.record(z.string(), z.string());
const stats = z
  .object({
    timings: z.record(z.string(), z.number()),
    samples: z.object({
      totalQueryableSamplesPerStep: z.array(z.tuple([z.number(), z.number()])).optional(),
      totalQueryableSamples: z.number(),
      samplesReadPerStep: z.array(z.tuple([z.number(), z.number()])).optional(),
      samplesRead: z.number(),
      seriesTouched: z.number(),
      peakSamples: z.number(),
    }),
  })
  .optional();
/** The `data` of an instant or range query. */
export const QueryResultSchema = z.union([
  z.object({
    stats,
    resultType: z.literal('vector'),
    result: z.array(z.object({ metric: labels, value: point.optional(), histogram: histogram.optional() })),
  }),
  z.object({
    stats,
    resultType: z.literal('matrix'),
    result: z.array(MatrixSeriesSchema),
  }),
  z.object({ stats, resultType: z.enum(['scalar', 'string']), result: point }),
]);
export type QueryResultDto = z.infer<typeof QueryResultSchema>;
