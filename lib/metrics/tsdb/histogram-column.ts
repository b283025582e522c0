import { CUSTOM_SCHEMA, hasSameLayout } from '#lib/model/series/histogram.ts';
import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import type { Reader, Writer } from './byte-stream.ts';
import { readValues, writeValues } from './value-column.ts';

const writeIndexes = (out: Writer, { indexes }: Buckets): void => {
  out.varint(indexes.length);
  indexes.forEach((index, i) => out.signed(index - (indexes[i - 1] ?? 0)));
};
const readIndexes = (reader: Reader): number[] => {
  const indexes: number[] = [];
  for (let left = reader.varint(); left > 0; left -= 1) indexes.push((indexes.at(-1) ?? 0) + reader.signed());
  return indexes;
};

/** One column of counts for each bucket. */
const writeCounts = (out: Writer, run: readonly Buckets[]): void =>
  run[0]?.indexes.forEach((_index, i) =>
    writeValues(
      out,
      run.map(({ counts }) => counts[i] ?? 0),
    ),
  );
const readCounts = (reader: Reader, buckets: number, length: number): number[][] => {
  const columns = Array.from({ length: buckets }, () => readValues(reader, length));
  return Array.from({ length }, (_, i) => columns.map((column) => column[i] ?? 0));
};

/**
 * Writes histograms in runs with the same buckets: what they share, then one column for each of their numbers. Most
 * series have a single run, and their counts compress like those of other counters.
 */
export const writeHistograms = (out: Writer, histograms: readonly Histogram[]): void => {
  for (let from = 0; from < histograms.length;) {
    const first = histograms[from];
    if (first === undefined) return;
    let end = from + 1;
    for (let next = histograms[end]; next !== undefined && hasSameLayout(first, next); next = histograms[end])
      end += 1;
    const run = histograms.slice(from, end);
    out.varint(run.length);
    out.signed(first.schema);
    if (first.bounds !== null) {
      out.varint(first.bounds.length);
      writeValues(out, first.bounds);
    }
    writeIndexes(out, first.positive);
    writeIndexes(out, first.negative);
    writeValues(out, [first.zeroThreshold]);
    for (const column of ['count', 'sum', 'zeroCount'] as const)
      writeValues(
        out,
        run.map((each) => each[column]),
      );
    for (const { isGauge } of run) out.byte(isGauge ? 1 : 0);
    writeCounts(
      out,
      run.map(({ positive }) => positive),
    );
    writeCounts(
      out,
      run.map(({ negative }) => negative),
    );
    from = end;
  }
};

export const readHistograms = (reader: Reader, count: number): Histogram[] => {
  const histograms: Histogram[] = [];
  while (histograms.length < count) {
    const length = reader.varint();
    if (length === 0) throw new RangeError('a run of histograms is empty');
    const schema = reader.signed();
    const bounds = schema === CUSTOM_SCHEMA ? readValues(reader, reader.varint()) : null;
    const [positive, negative] = [readIndexes(reader), readIndexes(reader)];
    const [zeroThreshold = 0] = readValues(reader, 1);
    const [counts, sums, zeroCounts] = [
      readValues(reader, length),
      readValues(reader, length),
      readValues(reader, length),
    ];
    const gauges = Array.from({ length }, () => reader.byte() === 1);
    const above = readCounts(reader, positive.length, length);
    const below = readCounts(reader, negative.length, length);
    for (let i = 0; i < length; i += 1)
      histograms.push({
        schema,
        count: counts[i] ?? 0,
        sum: sums[i] ?? 0,
        zeroThreshold,
        zeroCount: zeroCounts[i] ?? 0,
        positive: { indexes: positive, counts: above[i] ?? [] },
        negative: { indexes: negative, counts: below[i] ?? [] },
        bounds,
        isGauge: gauges[i] ?? false,
      });
  }
  return histograms;
};
