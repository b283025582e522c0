import { z } from 'zod';

import { AlertSchema } from '#lib/alerting/api/schema.ts';

/** What is critical although no verdict says so. */
export const CriticalSchema = z.object({
  /** How many critical alerts fire, without those that are suppressed or only repeat a verdict. */
  count: z.number(),
  /** The newest of them. */
  alerts: z.array(
    AlertSchema.pick({ id: true, rule: true, subject: true, incident: true }).extend({
      summary: z.string().nullable(),
      acknowledgedBy: z.string().nullable(),
    }),
  ),
  /** For each job of a blackbox exporter: how many probes fail, and one of their targets. */
  probes: z.array(
    z.object({
      /** The id under which the job is listed among the clusters. */
      cluster: z.string(),
      count: z.number(),
      target: z.string(),
    }),
  ),
  /** What couldn’t be read in time, so that something critical may be missing. */
  unread: z.enum(['probes', 'alerts']).optional(),
});
export type CriticalDto = z.infer<typeof CriticalSchema>;
