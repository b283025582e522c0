import { fromBinary, toJson } from '@bufbuild/protobuf';
import { z } from 'zod';

import { metricsData } from './descriptor.ts';

/** Numbers of the JSON encoding: 64-bit integers are texts, and so are `NaN` and `Infinity`. */
const number = z.union([z.number(), z.string()]).transform(Number);
/** A time in nanoseconds, converted to milliseconds. A number can't represent it exactly. */
const nanoseconds = z.coerce
  .bigint()
  .default(0n)
  .transform((value) => Number(value / 1_000_000n));

interface Json {
  readonly [key: string]: unknown;
}
const attribute = z.object({ key: z.string(), value: z.record(z.string(), z.unknown()).optional() });
const attributes = z.array(attribute).default([]);
export type Attribute = z.infer<typeof attribute>;

/** The id of a trace or a span: hexadecimal in JSON, and base64 from protobuf, which has another length. */
const id = z
  .string()
  .default('')
  .transform((text) => {
    const hex = /^(?:[0-9a-f]{16}){1,2}$/i.test(text)
      ? text.toLowerCase()
      : Buffer.from(text, 'base64').toString('hex');
    return /^0*$/.test(hex) ? null : hex;
  });
const exemplar = z.object({
  filteredAttributes: attributes,
  timeUnixNano: nanoseconds,
  asDouble: number.optional(),
  asInt: number.optional(),
  traceId: id,
  spanId: id,
});
export type OtlpExemplar = z.infer<typeof exemplar>;
const exemplars = z.array(exemplar).default([]);

const point = {
  attributes,
  startTimeUnixNano: nanoseconds,
  timeUnixNano: nanoseconds,
  flags: z.number().default(0),
};
const numberPoint = z.object({ ...point, exemplars, asDouble: number.optional(), asInt: number.optional() });
export type NumberPoint = z.infer<typeof numberPoint>;
const temporality = z.union([z.number(), z.string()]).default(0);
const points = <T extends z.ZodType>(of: T) => z.array(of).default([]);

const side = z
  .object({ offset: z.number().default(0), bucketCounts: z.array(number).default([]) })
  .default({ offset: 0, bucketCounts: [] });
const histogramPoint = z.object({
  ...point,
  exemplars,
  count: number.default(0),
  sum: number.optional(),
  bucketCounts: z.array(number).default([]),
  explicitBounds: z.array(number).default([]),
});
export type ExplicitPoint = z.infer<typeof histogramPoint>;
const exponentialPoint = z.object({
  ...point,
  exemplars,
  count: number.default(0),
  sum: number.default(0),
  scale: z.number().default(0),
  zeroCount: number.default(0),
  positive: side,
  negative: side,
});
export type ExponentialPoint = z.infer<typeof exponentialPoint>;

const metric = z.object({
  name: z.string().default(''),
  unit: z.string().default(''),
  gauge: z.object({ dataPoints: points(numberPoint) }).optional(),
  sum: z
    .object({
      dataPoints: points(numberPoint),
      aggregationTemporality: temporality,
      isMonotonic: z.boolean().default(false),
    })
    .optional(),
  histogram: z
    .object({
      aggregationTemporality: temporality,
      dataPoints: points(histogramPoint),
    })
    .optional(),
  exponentialHistogram: z
    .object({ aggregationTemporality: temporality, dataPoints: points(exponentialPoint) })
    .optional(),
  summary: z
    .object({
      dataPoints: points(
        z.object({
          ...point,
          count: number.default(0),
          sum: number.default(0),
          quantileValues: points(z.object({ quantile: number.default(0), value: number.default(0) })),
        }),
      ),
    })
    .optional(),
});
export type OtlpMetric = z.infer<typeof metric>;

const request = z.object({
  resourceMetrics: z
    .array(
      z.object({
        resource: z.object({ attributes }).default({ attributes: [] }),
        scopeMetrics: z
          .array(
            z.object({
              scope: z
                .object({ name: z.string().default(''), version: z.string().default(''), attributes })
                .default({ name: '', version: '', attributes: [] }),
              schemaUrl: z.string().default(''),
              metrics: z.array(metric).default([]),
            }),
          )
          .default([]),
      }),
    )
    .default([]),
});
export type OtlpRequest = z.infer<typeof request> & {
  /** The entries that were left out because they can't be read, by the reason; absent: none. */
  readonly invalid?: ReadonlyMap<string, number>;
};

const parseJson = (body: Uint8Array): Json => {
  const value: unknown = JSON.parse(new TextDecoder().decode(body));
  return z.record(z.string(), z.unknown()).parse(value);
};

/** The lists whose entries don't depend on each other. */
const LISTS: ReadonlySet<PropertyKey | undefined> = new Set([
  'resourceMetrics',
  'scopeMetrics',
  'metrics',
  'dataPoints',
]);

/** Removes the innermost entry around each issue from `sent`. @returns how many, by the reason */
const removeInvalid = (sent: unknown, issues: readonly z.core.$ZodIssue[]): Map<string, number> => {
  const counts = new Map<string, number>();
  const removed = new Map<unknown[], Set<unknown>>();
  for (const { path } of issues) {
    const depth = path.findLastIndex((_, i) => LISTS.has(path[i - 1]));
    const list = path.slice(0, depth).reduce<unknown>((at, key) => Reflect.get(Object(at), key), sent);
    if (!Array.isArray(list) || removed.get(list)?.has(path[depth]) === true) continue;
    removed.set(list, (removed.get(list) ?? new Set()).add(path[depth]));
    const reason = `invalid ${path
      .slice(depth - 1)
      .filter((key) => typeof key === 'string')
      .join('.')}`;
    counts.set(reason, (counts.get(reason) ?? 0) + 1);
  }
  for (const [list, indexes] of removed)
    for (const [i, entry] of list.splice(0).entries()) if (!indexes.has(i)) list.push(entry);
  return counts;
};

/**
 * Decodes a request of the OTLP metrics service (OpenTelemetry specification, "OTLP/HTTP").
 * @throws Error if it is malformed as a whole
 */
export const decodeOtlpRequest = (body: Uint8Array, format: 'protobuf' | 'json'): OtlpRequest => {
  const sent =
    format === 'json'
      ? parseJson(body)
      : toJson(metricsData(), fromBinary(metricsData(), body), { enumAsInteger: true });
  const whole = request.safeParse(sent);
  if (whole.success) return whole.data;
  const invalid = removeInvalid(sent, whole.error.issues);
  return { ...request.parse(sent), invalid };
};
