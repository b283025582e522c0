import { formatGeneral } from '#lib/model/series/format-value.ts';
import { CUSTOM_SCHEMA } from '#lib/model/series/histogram.ts';
import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import { combined } from './histogram-math.ts';

const numbers = (text = ''): number[] =>
  text
    .split(' ')
    .filter((word) => word !== '')
    .map(Number);

const bucketsOf = (counts: readonly number[], offset: number): Buckets => {
  const filled = counts.flatMap((count, i) => (count === 0 ? [] : [{ index: offset + i, count }]));
  return { indexes: filled.map(({ index }) => index), counts: filled.map(({ count }) => count) };
};

const FIELDS = [
  'schema',
  'count',
  'sum',
  'z_bucket',
  'z_bucket_w',
  'buckets',
  'offset',
  'n_buckets',
  'n_offset',
  'custom_values',
  'counter_reset_hint',
];

const readHistogram = (text: string): Histogram => {
  const fields = new Map(
    Array.from(text.matchAll(/(\w+):(?:\[([^\]]*)\]|([^\s}]+))/g), ([, name = '', list, one]) => [
      name,
      list ?? one,
    ]),
  );
  const number = (name: string): number => Number(fields.get(name) ?? 0);
  const schema = number('schema');
  const histogram: Histogram = {
    schema,
    count: number('count'),
    sum: number('sum'),
    zeroThreshold: number('z_bucket_w'),
    zeroCount: number('z_bucket'),
    positive: bucketsOf(numbers(fields.get('buckets')), number('offset')),
    negative: bucketsOf(numbers(fields.get('n_buckets')), number('n_offset')),
    bounds: schema === CUSTOM_SCHEMA ? numbers(fields.get('custom_values')) : null,
    isGauge: fields.get('counter_reset_hint') === 'gauge',
  };
  const read = [histogram.count, histogram.zeroCount, histogram.zeroThreshold, schema];
  const counts = [...histogram.positive.counts, ...histogram.negative.counts, ...(histogram.bounds ?? [])];
  const unknown = [...fields.keys()].find((name) => !FIELDS.includes(name));
  if (unknown !== undefined || [...read, ...counts].some(Number.isNaN))
    throw new Error(`${text} isn’t a histogram${unknown === undefined ? '' : `: it has no ${unknown}`}`);
  return histogram;
};

const SERIES = /^(\{\{.*?\}\})(?:([+-])(\{\{.*?\}\}))?(?:x(\d+))?$/;

/**
 * Reads `{{…}}`, `{{…}}x3` or `{{…}}+{{…}}x3` (Prometheus documentation, "Unit testing for rules": series).
 * @param most how many there may be
 * @throws Error if the text is invalid
 */
export const readHistograms = (text: string, most = Number.POSITIVE_INFINITY): Histogram[] => {
  const parts = SERIES.exec(text);
  if (parts === null)
    throw new Error(`${text} isn’t a histogram. Example: {{schema:0 count:3 sum:5 buckets:[1 2]}}`);
  const [, first = '', sign, step, times = '0'] = parts;
  if (Number(times) >= most) throw new Error(`x${times} is more than ${most} values; write fewer`);
  const made = [readHistogram(first)];
  const added = step === undefined ? null : readHistogram(step);
  for (let i = 0; i < Number(times); i += 1) {
    const last = made.at(-1);
    const next =
      last === undefined || added === null
        ? last
        : combined([
            { histogram: last, sign: 1 },
            { histogram: added, sign: sign === '-' ? -1 : 1 },
          ]);
    if (next === null || next === undefined) throw new Error(`${text}: these histograms can’t be added`);
    made.push(next);
  }
  return made;
};

/** All counts from the first to the last bucket. */
const dense = ({ indexes, counts }: Buckets): readonly number[] => {
  const first = indexes[0] ?? 0;
  const found = new Map(indexes.map((index, i) => [index - first, counts[i] ?? 0]));
  return Array.from({ length: (indexes.at(-1) ?? first - 1) - first + 1 }, (_, i) => found.get(i) ?? 0);
};

/** Writes a histogram like `readHistograms` reads it. */
export const histogramNotation = (histogram: Histogram): string => {
  const { schema, count, sum, zeroCount, zeroThreshold, bounds, isGauge, positive, negative } = histogram;
  const list = (values: readonly number[]): string => `[${values.map(formatGeneral).join(' ')}]`;
  const side = (buckets: Buckets, prefix: string): string[] => {
    const [offset = 0] = buckets.indexes;
    if (buckets.indexes.length === 0) return [];
    return [
      ...(offset === 0 ? [] : [`${prefix}offset:${offset}`]),
      `${prefix}buckets:${list(dense(buckets))}`,
    ];
  };
  const fields = Object.entries({ schema, count, sum, z_bucket: zeroCount, z_bucket_w: zeroThreshold })
    .filter(([, value]) => value !== 0)
    .map(([name, value]) => `${name}:${formatGeneral(value)}`);
  return `{{${[
    ...fields,
    ...(bounds === null ? [] : [`custom_values:${list(bounds)}`]),
    ...(isGauge ? ['counter_reset_hint:gauge'] : []),
    ...side(positive, ''),
    ...side(negative, 'n_'),
  ].join(' ')}}}`;
};
