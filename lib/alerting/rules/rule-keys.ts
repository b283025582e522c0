import { z } from 'zod';

import { MAX_WAIT_MS, WAIT_TOO_LONG } from '#lib/model/alerts/wait.ts';
import { parseDuration } from '#lib/model/time.ts';

import type { YamlPath } from '#lib/model/yaml/place.ts';
import { QUERY_SOURCES } from '#lib/model/series/query-source.ts';

/** The schema of a rule file. Every scalar is read as a string (Prometheus documentation, "Recording rules"). */

const isNothing = (value: unknown): boolean => value === '' || value === '~' || value === 'null';

/** A duration in Prometheus's format, converted to milliseconds. */
export const durationKey = z.string().transform((text, context) => {
  const ms = isNothing(text) ? 0 : parseDuration(text);
  if (ms !== null && ms <= MAX_WAIT_MS) return ms;
  context.addIssue({
    code: 'custom',
    message:
      ms !== null
        ? `the duration "${text}" ${WAIT_TOO_LONG}`
        : `not a valid duration string: "${text}"; write for example 15s, 1m30s or 500ms`,
  });
  return z.NEVER;
});
/** A mapping of strings to strings; null and empty values give an empty one. */
export const stringsKey = z.preprocess(
  (value) => (isNothing(value) ? {} : value),
  z
    .record(
      z.string(),
      z.preprocess((value) => value ?? '', z.string('must be a text')),
      'must be a mapping of names to texts',
    )
    .default({}),
);
/** Prometheus takes a negative limit for none. */
const count = z
  .preprocess(
    (value) => (typeof value === 'string' ? Number(value.replaceAll('_', '')) : value),
    z.int('must be a whole number'),
  )
  .transform((limit) => Math.max(0, limit))
  .default(0);
/** A list; null and empty values give an empty one. Empty items are left out. */
export const listKey = <Item extends z.ZodType>(item: Item) =>
  z.preprocess(
    (value) => (Array.isArray(value) ? value.filter((each) => each !== '') : isNothing(value) ? [] : value),
    z.array(item, 'must be a list').default([]),
  );

const ruleKeys = z.strictObject({
  record: z.string().default(''),
  alert: z.string().default(''),
  expr: z.string().default(''),
  for: durationKey.default(0),
  keep_firing_for: durationKey.default(0),
  labels: stringsKey,
  annotations: stringsKey,
});
export type RuleKeys = z.infer<typeof ruleKeys>;

const groupKeys = z.strictObject({
  name: z.string().default(''),
  interval: durationKey.optional(),
  query_offset: durationKey.optional(),
  query_source: z.enum(QUERY_SOURCES, 'query_source must be local or remote').optional(),
  limit: count,
  labels: stringsKey,
  rules: listKey(ruleKeys),
});
export type GroupKeys = z.infer<typeof groupKeys>;

export const fileKeys = z.strictObject({ groups: listKey(groupKeys) });

/** The `spec` of a PrometheusRule. The operator passes `partial_response_strategy` only to Thanos. */
export const specKeys = z.strictObject({
  groups: listKey(groupKeys.extend({ partial_response_strategy: z.string().optional() })),
});

/** Reports an error at a path in the file. */
export type Report = (path: YamlPath, message: string) => void;

/** Reports unknown keys and invalid values, each at its path. */
export const shapeProblems = (issue: z.core.$ZodIssue, report: Report): void => {
  if (issue.code !== 'unrecognized_keys') {
    report(issue.path, `${String(issue.path.at(-1) ?? 'the file')}: ${issue.message}`);
    return;
  }
  for (const key of issue.keys)
    report([...issue.path, key], `unknown key ${key}; remove it or correct the spelling`);
};
