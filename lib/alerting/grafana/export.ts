import { z } from 'zod';

import { durationKey, listKey, stringsKey } from '#lib/alerting/rules/rule-keys.ts';

/**
 * The schema of Grafana's exported and provisioned alert rules (Grafana documentation, "Use configuration files to
 * provision alerting resources"). Every scalar is read as a string.
 */

const text = z
  .string()
  .default('')
  .transform((value) => (value === 'null' ? '' : value));
const number = z.string().transform(Number).pipe(z.number());
const optional = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => (value === 'null' || value === '' ? undefined : value), schema.optional());

const evaluator = z.object({ type: text, params: listKey(number) });
export type Evaluator = z.output<typeof evaluator>;

const condition = z.object({
  evaluator,
  unloadEvaluator: optional(evaluator),
  operator: optional(z.object({ type: text })),
  query: optional(z.object({ params: listKey(z.string()) })),
  reducer: optional(z.object({ type: text })),
});
export type ClassicCondition = z.output<typeof condition>;

const step = z.object({
  refId: z.string(),
  queryType: text,
  datasourceUid: text,
  relativeTimeRange: optional(z.object({ from: number.default(0), to: number.default(0) })),
  model: z.object({
    datasource: optional(z.object({ type: text })),
    expr: text,
    instant: text,
    range: text,
    interval: text,
    intervalMs: optional(number),
    type: text,
    expression: text,
    reducer: text,
    settings: optional(z.object({ mode: text })),
    conditions: listKey(condition),
  }),
});
/** A query of a data source, or an expression over other steps. */
export type Step = z.output<typeof step>;

export const grafanaRule = z.object({
  title: z.string(),
  condition: text,
  data: listKey(step),
  noDataState: text,
  execErrState: text,
  for: durationKey.default(0),
  keepFiringFor: durationKey.default(0),
  labels: stringsKey,
  annotations: stringsKey,
  isPaused: text,
  record: optional(z.object({ metric: z.string(), from: z.string() })),
  notification_settings: optional(z.unknown()),
});
export type GrafanaRule = z.output<typeof grafanaRule>;

/** Rules are parsed one by one, so that one that can't be read doesn't reject the others. */
export const grafanaExport = z.object({
  apiVersion: z.string(),
  /** Kubernetes objects have an `apiVersion`, too. */
  kind: z.never().optional(),
  groups: listKey(
    z.object({
      name: z.string(),
      folder: text,
      interval: durationKey.default(60_000),
      rules: listKey(z.unknown()),
    }),
  ),
});
