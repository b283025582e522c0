import { formatInstant, formatPlain, formatValue } from '#lib/model/series/format-value.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import { addLabel, labelOf, sortedNames } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { PointColumns } from '#lib/model/series/points.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { histogramJson } from './histogram-buckets.ts';
import { createPointWriter, JsonBytes } from './json-bytes.ts';
import type { QueryValue } from './value.ts';

/** A label set as JSON, sorted by name. */
export const labelsJson = (labels: Labels): string => {
  const names = Object.keys(labels);
  const isSorted = names.every((name, i) => i === 0 || (names[i - 1] ?? '') < name);
  if (isSorted) return JSON.stringify(labels);
  const sorted = {};
  for (const name of sortedNames(labels)) addLabel(sorted, name, labelOf(labels, name));
  return JSON.stringify(sorted);
};

const point = (at: Ms, value: number): string => `[${formatInstant(at)},"${formatValue(value)}"]`;
const histogramPoint = (at: Ms, histogram: Histogram): string =>
  `[${formatInstant(at)},${histogramJson(histogram)}]`;

/** The points of a series: `values`, then `histograms`, each only if there are some. */
function* writePoints(
  { instants, values, histograms }: PointColumns,
  writeNumbers: ReturnType<typeof createPointWriter>,
  out: JsonBytes,
): Task<void> {
  if (values.length > histograms.size) {
    out.add(',"values":');
    const isNumber = (_: number, i: number): boolean => !histograms.has(i);
    yield* histograms.size === 0
      ? writeNumbers(instants, values)
      : writeNumbers(instants.filter(isNumber), values.filter(isNumber));
  }
  let before = ',"histograms":[';
  for (const [i, histogram] of histograms) {
    out.add(`${before}${histogramPoint(instants[i] ?? 0, histogram)}`);
    if (out.pause()) yield;
    before = ',';
  }
  if (histograms.size > 0) out.add(']');
}

function* write(value: QueryValue, out: JsonBytes): Task<void> {
  let comma = '';
  switch (value.type) {
    case 'scalar':
      // Prometheus writes scalars without an exponent.
      out.add(`[${formatInstant(value.at)},"${formatPlain(value.value)}"]`);
      return;
    case 'string':
      out.add(`[${formatInstant(value.at)},${JSON.stringify(value.value)}]`);
      return;
    case 'vector':
      out.add('[');
      for (const { labels, at, value: one, histogram } of value.samples) {
        const shown =
          histogram === undefined
            ? `"value":${point(at, one)}`
            : `"histogram":${histogramPoint(at, histogram)}`;
        out.add(`${comma}{"metric":${labelsJson(labels)},${shown}}`);
        if (out.pause()) yield;
        comma = ',';
      }
      out.add(']');
      return;
    case 'matrix': {
      const writeNumbers = createPointWriter(out);
      out.add('[');
      for (const { labels, points } of value.series) {
        out.add(`${comma}{"metric":${labelsJson(labels)}`);
        yield* writePoints(points, writeNumbers, out);
        out.add('}');
        comma = ',';
      }
      out.add(']');
    }
  }
}

/**
 * Formats the `data` of a query response as UTF-8 JSON in pieces, as a cooperative task. Doesn't use `JSON.stringify`,
 * because timestamps need no fraction or exactly three decimals.
 * @param more additional members, as `,"name":…`
 * @param onBytes called with the size of each piece
 * @throws PromqlEvalError if the response becomes too large
 */
export function* queryJson(
  value: QueryValue,
  more = '',
  onBytes: (bytes: number) => void = () => undefined,
): Task<Uint8Array[]> {
  const out = new JsonBytes(onBytes);
  out.add(`{"resultType":"${value.type}","result":`);
  yield* write(value, out);
  out.add(`${more}}`);
  return out.take();
}
