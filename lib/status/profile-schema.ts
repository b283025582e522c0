import { z } from 'zod';

import { TextSchema } from '#lib/http/schema.ts';
import { UNITS } from '#lib/model/series/unit.ts';

const ChartSchema = z.object({
  title: TextSchema,
  unit: z.enum(UNITS).nullable(),
  /** Each value covers this long; null: it is that of its moment. */
  windowMs: z.number().nullable(),
  /** What an alert on it compares: one series for each member or host, also for later ones, and with the same window at any step. */
  alertExpr: z.string(),
  /** `each` returns series with one label, which names them. The others return one series. */
  queries: z.array(
    z.object({ kind: z.enum(['each', 'highest', 'median', 'limit', 'lowest-limit']), expr: z.string() }),
  ),
});
export type KeyChartDto = z.infer<typeof ChartSchema>;

/** How to find what is known about a node or a cluster. */
export const ProfileSchema = z.object({
  charts: z.array(ChartSchema),
  /** PromQL for the first expiry, in Unix seconds, by the label `certificate`. */
  certificates: z.string(),
  /** Its alerts are those that match any of these, as `q` of `/api/alerts`. */
  alertFilters: z.array(z.string()),
});
export type ProfileDto = z.infer<typeof ProfileSchema>;

export const UptimeSchema = z.object({
  /** `share` is from 0 to 1, of the time observed; null: none was. */
  periods: z.array(z.object({ days: z.number(), share: z.number().nullable(), observedMs: z.number() })),
});
export type UptimeDto = z.infer<typeof UptimeSchema>;
