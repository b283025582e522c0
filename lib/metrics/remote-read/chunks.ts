import { BinaryWriter } from '@bufbuild/protobuf/wire';

import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { spansOf } from '../remote-write/encode-histogram.ts';

import { BitWriter } from './bit-writer.ts';

/** Samples of one series in the format of Prometheus's storage. */
export interface Chunk {
  readonly encoding: number;
  readonly from: Ms;
  readonly to: Ms;
  readonly data: Uint8Array;
}

const [XOR, FLOAT_HISTOGRAM] = [1, 3];
const MAX_SAMPLES = 120;
const STALE = [0x7ff00000, 2] as const;
const scratch = new DataView(new ArrayBuffer(8));

/** The two halves of a double. */
const halvesOf = (value: number): readonly [high: number, low: number] => {
  scratch.setFloat64(0, value);
  return [scratch.getUint32(0), scratch.getUint32(4)];
};

const trailingZeros = (word: number): number => (word === 0 ? 32 : 31 - Math.clz32(word & -word));

/** Lengths of numbers, each with the bits that announce it. The last one holds any number. */
const DELTA_SIZES = [
  [14, 0b10, 2],
  [17, 0b110, 3],
  [20, 0b1110, 4],
  [64, 0b1111, 4],
] as const;
const INTEGER_SIZES = [
  [3, 0b10, 2],
  [6, 0b110, 3],
  [9, 0b1110, 4],
  [12, 0b11110, 5],
  [18, 0b111110, 6],
  [25, 0b1111110, 7],
  [56, 0b11111110, 8],
  [64, 0b11111111, 8],
] as const;

const writeSized = (
  out: BitWriter,
  value: number,
  sizes: typeof DELTA_SIZES | typeof INTEGER_SIZES,
): void => {
  if (value === 0) {
    out.write(0, 1);
    return;
  }
  for (const [count, prefix, length] of sizes) {
    const half = 2 ** (count - 1);
    if (value <= -half || value > half) continue;
    out.write(prefix, length);
    out.writeInteger(value, count);
    return;
  }
};

const header = (samples: number): Uint8Array => Uint8Array.of(samples >> 8, samples & 0xff);

/** Numbers, each as the bits in which it differs from the one before (`chunkenc/xor.go` in Prometheus's source). */
const encodeNumbers = (samples: readonly Sample[]): Uint8Array => {
  const out = new BitWriter();
  out.writeBytes(header(samples.length));
  let [at, delta] = [0, 0];
  let [high, low]: readonly [number, number] = [0, 0];
  /** The bits that the last differences lay in; null: none yet. */
  let window: { readonly leading: number; readonly trailing: number } | null = null;
  samples.forEach((sample, i) => {
    const bits = sample.stale ? STALE : halvesOf(sample.value);
    const elapsed = sample.at - at;
    if (i === 0) {
      out.writeBytes(new BinaryWriter().sint64(sample.at).finish());
      out.write(bits[0], 32);
      out.write(bits[1], 32);
    } else {
      if (i === 1) out.writeBytes(new BinaryWriter().uint64(elapsed).finish());
      else writeSized(out, elapsed - delta, DELTA_SIZES);
      const [changedHigh, changedLow] = [(bits[0] ^ high) >>> 0, (bits[1] ^ low) >>> 0];
      if (changedHigh === 0 && changedLow === 0) out.write(0, 1);
      else {
        const leading = Math.min(31, Math.clz32(changedHigh));
        const trailing = changedLow === 0 ? 32 + trailingZeros(changedHigh) : trailingZeros(changedLow);
        if (window !== null && leading >= window.leading && trailing >= window.trailing) out.write(0b10, 2);
        else {
          window = { leading, trailing };
          const length = 64 - leading - trailing;
          out.write(0b11, 2);
          out.write(leading, 5);
          out.write(length % 64, 6);
        }
        const below = Math.max(0, window.trailing - 32);
        out.write(changedHigh >>> below, 32 - window.leading - below);
        if (window.trailing < 32) out.write(changedLow >>> window.trailing, 32 - window.trailing);
      }
    }
    [at, delta] = [sample.at, elapsed];
    [high, low] = bits;
  });
  return out.finish();
};

const GAUGE = 0b11000000;

/**
 * One native histogram (`chunkenc/float_histogram.go` in Prometheus's source). Each is a chunk by itself, because
 * those in one chunk must have the same buckets.
 */
const encodeHistogram = (at: Ms, histogram: Histogram): Uint8Array => {
  const { schema, zeroThreshold, count, zeroCount, sum, positive, negative, bounds, isGauge } = histogram;
  const out = new BitWriter();
  const writeDouble = (value: number): void => {
    for (const half of halvesOf(value)) out.write(half, 32);
  };
  const writeInteger = (value: number): void => writeSized(out, value, INTEGER_SIZES);
  /** Unsigned numbers have one bit more for the same length. */
  const writeCount = (value: number): void => {
    const [length, prefix, bits] = INTEGER_SIZES.find(([size]) => value < 2 ** size) ?? INTEGER_SIZES[7];
    if (value === 0) out.write(0, 1);
    else {
      out.write(prefix, bits);
      out.writeInteger(value, length);
    }
  };
  const writeSpans = ({ indexes }: Buckets): void => {
    const spans = spansOf(indexes);
    writeCount(spans.length);
    for (const { offset, length } of spans) {
      writeCount(length);
      writeInteger(offset);
    }
  };
  out.writeBytes(header(1));
  out.write(isGauge ? GAUGE : 0, 8);
  out.write(zeroThreshold === 0 ? 0 : 0xff, 8); // a number follows
  if (zeroThreshold !== 0) writeDouble(zeroThreshold);
  writeInteger(schema);
  writeSpans(positive);
  writeSpans(negative);
  if (bounds !== null) {
    writeCount(bounds.length);
    for (const bound of bounds) {
      out.write(0, 1); // a number follows
      writeDouble(bound);
    }
  }
  writeInteger(at);
  for (const each of [count, zeroCount, sum, ...positive.counts, ...negative.counts]) writeDouble(each);
  return out.finish();
};

/** The samples of one series, in order. */
export const chunksOf = (samples: readonly Sample[]): Chunk[] => {
  const chunks: Chunk[] = [];
  let numbers: Sample[] = [];
  const close = (): void => {
    const [first, last] = [numbers[0], numbers.at(-1)];
    if (first !== undefined && last !== undefined)
      chunks.push({ encoding: XOR, from: first.at, to: last.at, data: encodeNumbers(numbers) });
    numbers = [];
  };
  for (const sample of samples) {
    const { at, histogram } = sample;
    if (histogram !== undefined || numbers.length === MAX_SAMPLES) close();
    if (histogram === undefined) numbers.push(sample);
    else chunks.push({ encoding: FLOAT_HISTOGRAM, from: at, to: at, data: encodeHistogram(at, histogram) });
  }
  close();
  return chunks;
};
