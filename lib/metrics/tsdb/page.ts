import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import type { Histogram } from '#lib/model/series/histogram.ts';
import { columnsOf, PointColumns, SampleColumns } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';

import { Reader, Writer } from './byte-stream.ts';
import { changesIn, readChanges, writeChanges } from './change-column.ts';
import type { ChangedNumbers, Streams } from './change-column.ts';
import { readHistograms, writeHistograms } from './histogram-column.ts';
import { decodeRowPage } from './row-page.ts';

/** The samples of up to 128 series, compressed. */
export interface Page {
  readonly firstRef: number;
  readonly count: number;
  /** Null if the compressed data has a checksum itself. Pages of earlier versions have one here. */
  readonly crc: number | null;
  readonly data: Uint8Array;
}

export const PAGE_SERIES = 128;
/** A page is read as a whole. This many samples are decoded in a few milliseconds. */
export const MAX_PAGE_SAMPLES = 65_536;

/** A number at every scrape of a clock, as changes. */
export interface SteadySamples {
  readonly length: number;
  /** The timestamps of the scrapes. Series of the same clock share this array. */
  readonly instants: readonly number[];
  readonly changes: ChangedNumbers;
}

/** Samples that aren't numbers. */
const [STALE, HISTOGRAM] = [0, 1];

const COMPRESSION = {
  params: { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 },
};

/** Room for the lengths of a page's parts. */
const MAX_LENGTHS_BYTES = 32;

/**
 * Node keeps the first chunk of each result until the whole heap is collected, and a block has thousands of pages. So a
 * small page gets a small chunk, and is copied out of it.
 */
const compressed = (bytes: Uint8Array): Uint8Array => {
  const chunkSize = Math.min(bytes.length + constants.Z_MIN_CHUNK, constants.Z_DEFAULT_CHUNK);
  return new Uint8Array(zstdCompressSync(bytes, { ...COMPRESSION, chunkSize }));
};

const isSameColumn = (a: readonly number[], b: readonly number[]): boolean => {
  if (a.length !== b.length) return false;
  for (let i = a.length - 1; i >= 0; i -= 1) if (a[i] !== b[i]) return false;
  return true;
};

/** Writes timestamps at a nearly constant interval. */
const writeInstants = ({ forms, gaps }: Streams<Writer>, instants: readonly number[]): void => {
  forms.varint(instants.length);
  let [before, interval] = [0, 0];
  for (const at of instants) {
    gaps.signed(at - before - interval);
    interval = at - before;
    before = at;
  }
};
const readInstants = ({ forms, gaps }: Streams<Reader>): number[] => {
  const instants: number[] = [];
  let [at, interval] = [0, 0];
  for (let left = forms.varint(); left > 0; left -= 1) {
    interval += gaps.signed();
    at += interval;
    instants.push(at);
  }
  return instants;
};

/** Writes the samples of a series that aren't numbers, and leaves the numbers. */
const writeOthers = ({ forms, gaps }: Streams<Writer>, samples: SampleColumns): readonly number[] => {
  const { points, stale } = samples;
  const others = stale.size + points.histograms.size;
  forms.varint(others);
  if (others === 0) return points.values;
  const numbers: number[] = [];
  const histograms: Histogram[] = [];
  let before = 0;
  for (const [i, value] of points.values.entries()) {
    const histogram = stale.has(i) ? undefined : points.histograms.get(i);
    if (histogram === undefined && !stale.has(i)) {
      numbers.push(value);
      continue;
    }
    forms.varint(i - before);
    before = i;
    forms.byte(histogram === undefined ? STALE : HISTOGRAM);
    if (histogram !== undefined) histograms.push(histogram);
  }
  writeHistograms(gaps, histograms);
  return numbers;
};

const readSamples = (from: Streams<Reader>, instants: readonly number[]): SampleColumns => {
  const { forms, gaps } = from;
  const others = new Map<number, number>();
  let at = 0;
  for (let left = forms.varint(); left > 0; left -= 1) {
    at += forms.varint();
    others.set(at, forms.byte());
  }
  if (others.size === 0)
    return new SampleColumns(new PointColumns(instants.slice(), readChanges(from, instants.length)));
  const histograms = readHistograms(gaps, [...others.values()].filter((kind) => kind === HISTOGRAM).length);
  const numbers = readChanges(from, instants.length - others.size);
  const samples = new SampleColumns();
  let [nextNumber, nextHistogram] = [0, 0];
  for (const [i, instant] of instants.entries()) {
    const kind = others.get(i);
    if (kind === undefined) samples.push(instant, numbers[nextNumber++] ?? 0, false);
    else if (kind === STALE) samples.push(instant, Number.NaN, true);
    else samples.push(instant, histograms[nextHistogram++] ?? Number.NaN, false);
  }
  return samples;
};

/**
 * Series of one target share their timestamps, which are stored once.
 * @param series sorted by reference
 */
export const encodePage = (
  series: readonly { readonly ref: number; readonly samples: Iterable<Sample> | SteadySamples }[],
): Page => {
  const out: Streams<Writer> = { forms: new Writer(), gaps: new Writer(), planes: new Writer() };
  const clocks: (readonly number[])[] = [];
  out.forms.varint(series.length);
  let before = 0;
  for (const { ref, samples: given } of series) {
    out.forms.varint(ref - before);
    before = ref;
    const samples = 'changes' in given || given instanceof SampleColumns ? given : columnsOf(given);
    const instants = 'changes' in samples ? samples.instants : samples.points.instants.map(Math.round);
    const known = clocks.findLastIndex((clock) => clock === instants || isSameColumn(clock, instants));
    out.forms.varint(known + 1);
    if (known < 0) {
      clocks.push(instants);
      writeInstants(out, instants);
    }
    if ('changes' in samples) {
      out.forms.varint(0); // all are numbers
      writeChanges(out, samples.changes, samples.length);
    } else {
      const numbers = writeOthers(out, samples);
      writeChanges(out, changesIn(numbers), numbers.length);
    }
  }
  const parts = [out.forms.bytes(), out.gaps.bytes(), out.planes.bytes()];
  const all = new Writer(parts.reduce((sum, part) => sum + part.length, MAX_LENGTHS_BYTES));
  for (const part of parts) all.varint(part.length);
  for (const part of parts) all.room(part.length).set(part);
  const data = compressed(all.bytes());
  return { firstRef: series[0]?.ref ?? 0, count: series.length, crc: null, data };
};

/**
 * Decodes the series of a page by reference, one at a time.
 * @throws Error if the checksum doesn't match
 */
export function* decodePage(page: Pick<Page, 'crc' | 'data'>): Generator<readonly [number, SampleColumns]> {
  if (page.crc !== null) {
    yield* decodeRowPage(page.data, page.crc);
    return;
  }
  const all = new Reader(zstdDecompressSync(page.data));
  const [forms, gaps, planes] = [all.varint(), all.varint(), all.varint()];
  const from = {
    forms: new Reader(all.take(forms)),
    gaps: new Reader(all.take(gaps)),
    planes: new Reader(all.take(planes)),
  };
  const clocks: (readonly number[])[] = [];
  let ref = 0;
  for (let left = from.forms.varint(); left > 0; left -= 1) {
    ref += from.forms.varint();
    const known = from.forms.varint();
    if (known === 0) clocks.push(readInstants(from));
    const instants = known === 0 ? clocks.at(-1) : clocks[known - 1];
    if (instants === undefined) throw new RangeError('a series of a page has no timestamps');
    yield [ref, readSamples(from, instants)];
  }
}
