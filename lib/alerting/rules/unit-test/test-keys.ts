import { z } from 'zod';

import { flag } from '#lib/model/yaml/scalar.ts';
import { parseInstant } from '#lib/model/time.ts';
import { durationKey, listKey, stringsKey } from '#lib/alerting/rules/rule-keys.ts';

/**
 * The schema of a file of rule unit tests (Prometheus documentation, "Unit testing for rules"). Every scalar is
 * read as a string.
 */

const NAMED: ReadonlyMap<string, number> = new Map([
  ['.nan', Number.NaN],
  ['nan', Number.NaN],
  ['.inf', Number.POSITIVE_INFINITY],
  ['+.inf', Number.POSITIVE_INFINITY],
  ['-.inf', Number.NEGATIVE_INFINITY],
]);
const number = z.string().transform((text, context) => {
  const value = NAMED.get(text.toLowerCase()) ?? Number(text.replaceAll('_', ''));
  if (!Number.isNaN(value) || NAMED.has(text.toLowerCase())) return value;
  context.addIssue({ code: 'custom', message: `${JSON.stringify(text)} isn’t a number` });
  return z.NEVER;
});

const alertTestKeys = z.strictObject({
  eval_time: durationKey.default(0),
  alertname: z.string().min(1, 'must name an alert'),
  exp_alerts: listKey(z.strictObject({ exp_labels: stringsKey, exp_annotations: stringsKey })),
});

const exprTestKeys = z.strictObject({
  expr: z.string().min(1, 'must not be empty'),
  eval_time: durationKey.default(0),
  exp_samples: listKey(
    z.strictObject({
      labels: z
        .string()
        .transform((text) => text || '{}')
        .default('{}'),
      value: number.default(0),
      /** Replaces the value. */
      histogram: z.string().default(''),
    }),
  ),
});

/** Seconds since 1970, or an RFC 3339 timestamp. */
const instant = z.string().transform((text, context) => {
  const at = /^\d+$/.test(text) ? Number(text) * 1000 : parseInstant(text);
  if (at !== null) return at;
  context.addIssue({ code: 'custom', message: `${JSON.stringify(text)} isn’t a timestamp` });
  return z.NEVER;
});

const testKeys = z.strictObject({
  name: z.string().default(''),
  interval: durationKey.default(0),
  start_timestamp: instant.default(0),
  input_series: listKey(z.strictObject({ series: z.string(), values: z.string().default('') })),
  alert_rule_test: listKey(alertTestKeys),
  promql_expr_test: listKey(exprTestKeys),
  external_labels: stringsKey,
  external_url: z.string().default(''),
});
export type TestKeys = z.infer<typeof testKeys>;

export const testFileKeys = z.strictObject({
  rule_files: listKey(z.string()),
  evaluation_interval: durationKey.default(0),
  group_eval_order: listKey(z.string()),
  fuzzy_compare: z.preprocess((value) => value || false, flag).default(false),
  tests: listKey(testKeys),
});
