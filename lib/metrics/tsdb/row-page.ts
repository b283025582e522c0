import { zstdDecompressSync } from 'node:zlib';

import { crc32c } from '#lib/model/crc32c.ts';
import { PointColumns, SampleColumns } from '#lib/model/series/points.ts';

import { Reader } from './byte-stream.ts';
import { readHistograms } from './histogram-column.ts';
import { readValues } from './value-column.ts';

/** What a sample is. */
const [VALUE, STALE, HISTOGRAM] = [0, 1, 2];

const readSamples = (reader: Reader, count: number): SampleColumns => {
  const instants: number[] = [];
  /** What the samples are that aren't numbers. */
  const others = new Map<number, number>();
  let at = 0;
  let gap = 0;
  for (let i = 0; i < count; i += 1) {
    gap += reader.signed();
    at += gap;
    instants.push(at);
    const kind = reader.byte();
    if (kind !== VALUE) others.set(i, kind);
  }
  const values = readValues(reader, count - others.size);
  if (others.size === 0) return new SampleColumns(new PointColumns(instants, values));
  const histograms = readHistograms(reader, [...others.values()].filter((kind) => kind === HISTOGRAM).length);
  const samples = new SampleColumns();
  let [nextValue, nextHistogram] = [0, 0];
  for (const [i, instant] of instants.entries()) {
    const kind = others.get(i) ?? VALUE;
    const value =
      kind === VALUE ? values[nextValue++] : kind === HISTOGRAM ? histograms[nextHistogram++] : undefined;
    samples.push(instant, value ?? Number.NaN, kind === STALE);
  }
  return samples;
};

/**
 * Decodes a page that an earlier version wrote: each sample has its own timestamp and kind.
 * @throws Error if the checksum doesn't match
 */
export function* decodeRowPage(data: Uint8Array, crc: number): Generator<readonly [number, SampleColumns]> {
  if (crc32c(data) !== crc) throw new Error('the checksum of a page does not fit');
  const reader = new Reader(zstdDecompressSync(data));
  let ref = 0;
  for (let left = reader.varint(); left > 0; left -= 1) {
    ref += reader.varint();
    yield [ref, readSamples(reader, reader.varint())];
  }
}
