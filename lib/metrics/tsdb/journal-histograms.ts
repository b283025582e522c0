import type { Histogram } from '#lib/model/series/histogram.ts';

import type { Reader, Writer } from './byte-stream.ts';
import { readHistograms, writeHistograms } from './histogram-column.ts';
import type { HistogramsIn } from './segment.ts';

/** Writes the histograms in a column of values, and where they are. */
export const encodeHistograms = (out: Writer, column: HistogramsIn): void => {
  out.varint(column.size);
  for (const index of column.keys()) out.varint(index);
  writeHistograms(out, [...column.values()]);
};

export const decodeHistograms = (reader: Reader): HistogramsIn => {
  const indexes = Array.from({ length: reader.varint() }, () => reader.varint());
  const histograms = readHistograms(reader, indexes.length);
  return new Map(
    indexes.flatMap((index, i): [number, Histogram][] => {
      const histogram = histograms[i];
      return histogram === undefined ? [] : [[index, histogram]];
    }),
  );
};
