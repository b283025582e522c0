import { z } from 'zod';

import { RuleDraftSchema } from '#lib/alerting/rules/api/schema.ts';
import { LineSchema, NameSchema } from '#lib/http/schema.ts';

import { DEFAULT_WINDOW_MS, MAX_WINDOW_MS, MIN_WINDOW_MS } from '../objective.ts';

/** Schemas of `/api/objectives…`: service level objectives. */

const expr = z.string().min(1).max(10_000);

const IndicatorSchema = z.discriminatedUnion('kind', [
  /** An empty cluster stands for all nodes. */
  z.object({ kind: z.literal('nodes'), cluster: LineSchema.max(200).default('') }),
  z.object({ kind: z.literal('cluster'), cluster: NameSchema }),
  z.object({ kind: z.literal('targets'), job: NameSchema }),
  z.object({ kind: z.literal('errors'), service: NameSchema }),
  z.object({ kind: z.literal('latency'), service: NameSchema, thresholdMs: z.number().positive() }),
  z.object({ kind: z.literal('custom'), good: expr, total: expr }),
]);
export type IndicatorDto = z.infer<typeof IndicatorSchema>;

export const ObjectiveDraftSchema = RuleDraftSchema.pick({
  name: true,
  labels: true,
  annotations: true,
}).extend({
  indicator: IndicatorSchema,
  targetPercent: z.number().gt(0).lt(100),
  windowMs: z.number().int().min(MIN_WINDOW_MS).max(MAX_WINDOW_MS).default(DEFAULT_WINDOW_MS),
});
export type ObjectiveDraftDto = z.infer<typeof ObjectiveDraftSchema>;

export const ObjectiveSchema = ObjectiveDraftSchema.extend({
  source: z.enum(['ui', 'file']),
  version: z.number(),
  /** For how much of the window there is data. The other numbers are about that time. */
  observedMs: z.number(),
  /** Whether that is at least 99 % of the window. */
  isComplete: z.boolean(),
  /** Null: there were no events. */
  attainedPercent: z.number().nullable(),
  /** Negative if the error budget is overspent. */
  budgetLeftPercent: z.number().nullable(),
  /** In the last hour; at 1, the budget lasts exactly for the window. */
  burnRate: z.number().nullable(),
  /** Its alerting rules that fire. */
  firing: z.array(z.object({ id: z.string(), name: z.string() })),
  /** Why one of its rules failed to evaluate; null: none did. */
  error: z.string().nullable(),
});
export type ObjectiveDto = z.infer<typeof ObjectiveSchema>;

export const ObjectivesSchema = z.object({ objectives: z.array(ObjectiveSchema) });

/** `POST /api/objective-previews`: what a draft measures now, and its rules. */
export const ObjectivePreviewSchema = z.object({
  /** The current rate or number of events; null: there is no data. */
  good: z.number().nullable(),
  total: z.number().nullable(),
  yaml: z.string(),
});
export type ObjectivePreviewDto = z.infer<typeof ObjectivePreviewSchema>;
