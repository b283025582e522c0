import type { BinaryWriter } from '@bufbuild/protobuf/wire';

import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

const [VARINT, BITS_64, BYTES] = [0, 1, 2];
const GAUGE = 3;

/** The fields of one side: its spans, and its counts as differences of integers or as floats. */
interface SideFields {
  readonly spans: number;
  readonly deltas: number;
  readonly floats: number;
}
const NEGATIVE: SideFields = { spans: 8, deltas: 9, floats: 10 };
const POSITIVE: SideFields = { spans: 11, deltas: 12, floats: 13 };

/** Neighboring buckets. */
interface Span {
  /** From the end of the span before, or from 0. */
  readonly offset: number;
  length: number;
}

export const spansOf = (indexes: readonly number[]): readonly Span[] => {
  const spans: Span[] = [];
  indexes.forEach((index, i) => {
    const last = spans.at(-1);
    const offset = i === 0 ? index : index - (indexes[i - 1] ?? 0) - 1;
    if (last !== undefined && offset === 0) last.length += 1;
    else spans.push({ offset, length: 1 });
  });
  return spans;
};

const writeBuckets = (
  out: BinaryWriter,
  { indexes, counts }: Buckets,
  fields: SideFields,
  isFloat: boolean,
): void => {
  if (indexes.length === 0) return;
  for (const { offset, length } of spansOf(indexes))
    out.tag(fields.spans, BYTES).fork().tag(1, VARINT).sint32(offset).tag(2, VARINT).uint32(length).join();
  out.tag(isFloat ? fields.floats : fields.deltas, BYTES).fork();
  counts.forEach((count, i) => (isFloat ? out.double(count) : out.sint64(count - (counts[i - 1] ?? 0))));
  out.join();
};

/** Writes the fields of `Histogram`, which are the same in both versions of remote write. */
export const writeHistogram = (out: BinaryWriter, at: Ms, histogram: Histogram): void => {
  const { count, zeroCount, positive, negative, bounds } = histogram;
  const isFloat = ![count, zeroCount, ...positive.counts, ...negative.counts].every(Number.isSafeInteger);
  if (isFloat) out.tag(2, BITS_64).double(count).tag(7, BITS_64).double(zeroCount);
  else out.tag(1, VARINT).uint64(count).tag(6, VARINT).uint64(zeroCount);
  out.tag(3, BITS_64).double(histogram.sum).tag(4, VARINT).sint32(histogram.schema);
  out.tag(5, BITS_64).double(histogram.zeroThreshold);
  writeBuckets(out, negative, NEGATIVE, isFloat);
  writeBuckets(out, positive, POSITIVE, isFloat);
  if (histogram.isGauge) out.tag(14, VARINT).int32(GAUGE);
  out.tag(15, VARINT).int64(Math.round(at));
  if (bounds === null) return;
  out.tag(16, BYTES).fork();
  for (const bound of bounds) out.double(bound);
  out.join();
};
