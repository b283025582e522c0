import { z } from 'zod';

import { AlertSchema, forMs } from '#lib/alerting/api/schema.ts';
import { instant, LineSchema } from '#lib/http/schema.ts';

/** Parsing them limits their size. */
const matchers = z.array(z.string()).max(100);

/**
 * What a silence mutes, and when. Matchers use Alertmanager's syntax, as in `severity="critical"`. An alert must
 * satisfy all of them. Whatever Alertmanager's API accepts is valid here, so that every silence can be edited.
 */
export const SilenceDraftSchema = z.object({
  matchers,
  /** Absent: now, or as before. */
  startsAt: instant.optional(),
  endsAt: instant.optional(),
  /** Counts from now, or from a later start. */
  forMs,
  createdBy: LineSchema.trim().max(1000),
  comment: z.string().trim().max(4000).default(''),
  /** Names a planned maintenance, which all pages announce. */
  title: LineSchema.trim().max(200).optional(),
});
export type SilenceDraftDto = z.input<typeof SilenceDraftSchema>;

export const SilenceSchema = z.object({
  id: z.string(),
  version: z.number(),
  state: z.enum(['active', 'pending', 'expired']),
  /** One matcher each. */
  matchers: z.array(z.string()),
  startsAt: instant,
  endsAt: instant,
  createdBy: z.string(),
  comment: z.string(),
  /** Empty: it isn't a planned maintenance. */
  title: z.string(),
  /** Only of a maintenance that has reserved nodes. One that is `held` after its end is overdue. */
  reservation: z.enum(['held', 'released']).optional(),
  /** It acts, but the disk or the database fails, and a restart before that ends would lose this version. */
  isUnstored: z.boolean().optional(),
});
export type SilenceDto = z.infer<typeof SilenceSchema>;

/** Active silences, the next to end first, then pending and expired ones. */
export const SilencesSchema = z.object({ at: instant, silences: z.array(SilenceSchema) });
export type SilencesDto = z.infer<typeof SilencesSchema>;

export const SilencePreviewRequestSchema = z.object({ matchers });
/** The alerts that matchers select now, and how many there are. */
export const SilencePreviewSchema = z.object({
  count: z.number(),
  alerts: z.array(AlertSchema.pick({ id: true, rule: true, labels: true, severity: true, state: true })),
});
export type SilencePreviewDto = z.infer<typeof SilencePreviewSchema>;
