import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import type { Histogram } from '#lib/model/series/histogram.ts';
import { ALL_SAMPLES, areRising, columnsOf, SampleColumns } from '#lib/model/series/points.ts';
import type { SampleSpan } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';

import { countUpTo } from './binary-search.ts';
import { Reader, Writer } from './byte-stream.ts';
import { changesIn, readChanges, skipChanges, writeChanges } from './change-column.ts';
import type { ChangedNumbers, Streams } from './change-column.ts';
import { readHistograms, writeHistograms } from './histogram-column.ts';
import { decodeRowPage } from './row-page.ts';
import { SampleBuffer } from './sample-buffer.ts';

/** The samples of up to 128 series, compressed. */
export interface Page {
  readonly firstRef: number;
  readonly count: number;
  /** Null if the compressed data has a checksum itself. Pages of earlier versions have one here. */
  readonly crc: number | null;
  readonly data: Uint8Array;
}

export const PAGE_SERIES = 128;
/** A page is decompressed as a whole. This many samples are decoded in a few milliseconds. */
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

/** The objects of an open page, apart from its data. */
const PAGE_OBJECT_BYTES = 1024;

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

/** The timestamps that series of a page share. */
interface Clock {
  readonly instants: readonly number[];
  readonly isRising: boolean;
}
const clockOf = (instants: readonly number[]): Clock => ({ instants, isRising: areRising(instants) });

const readAny = (
  from: Streams<Reader>,
  instants: readonly number[],
  span: SampleSpan,
  into: SampleBuffer,
): void => {
  const { forms, gaps } = from;
  const count = forms.varint();
  const places: number[] = [];
  const kinds: number[] = [];
  for (let place = 0; places.length < count; kinds.push(forms.byte())) places.push((place += forms.varint()));
  const histograms = readHistograms(gaps, kinds.filter((kind) => kind === HISTOGRAM).length);
  const numbers = readChanges(from, instants.length - count);
  for (let i = 0, passed = 0, next = 0; i < instants.length; i += 1) {
    const at = instants[i] ?? 0;
    const isWanted = at >= span.from && at <= span.to;
    if (passed < count && places[passed] === i) {
      const histogram = kinds[passed++] === HISTOGRAM ? histograms[next++] : undefined;
      if (isWanted) into.add(at, histogram ?? Number.NaN, histogram === undefined);
    } else if (isWanted) into.addNumber(at, numbers[i - passed] ?? 0);
  }
};

/** Most series have only numbers, and perhaps end with a stale marker. */
const readSamples = (
  from: Streams<Reader>,
  { instants, isRising }: Clock,
  span: SampleSpan,
  into: SampleBuffer,
): void => {
  const { forms } = from;
  const { position } = forms;
  const others = forms.varint();
  const count = instants.length - others;
  const isPlain = others === 0 || (others === 1 && forms.varint() === count && forms.byte() === STALE);
  if (!isPlain || !isRising) {
    forms.position = position;
    return readAny(from, instants, span, into);
  }
  const end = countUpTo(instants, span.to);
  const needed = Math.min(end, count);
  into.addNumbers(instants, readChanges(from, count, needed), needed, span);
  if (end > count && (instants[count] ?? 0) >= span.from) into.add(instants[count] ?? 0, Number.NaN, true);
};

const skipSamples = (from: Streams<Reader>, length: number): void => {
  const others = from.forms.varint();
  let histograms = 0;
  for (let left = others; left > 0; left -= 1) {
    from.forms.skipVarints(1);
    if (from.forms.byte() === HISTOGRAM) histograms += 1;
  }
  if (histograms > 0) readHistograms(from.gaps, histograms);
  skipChanges(from, length - others);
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

/** A decompressed page. It has most series of a target, and a query usually needs one of them. */
export interface OpenPage {
  /** In ascending order. */
  readonly refs: readonly number[];
  /** About how much memory it holds. */
  readonly bytes: number;
  /** Decodes the series at an index of `refs`, and adds its samples in a span. If it throws, nothing was added. */
  read(index: number, span: SampleSpan, into: SampleBuffer): void;
}

const openRowPage = (data: Uint8Array, crc: number): OpenPage => {
  const series = [...decodeRowPage(data, crc)];
  return {
    refs: series.map(([ref]) => ref),
    bytes: series.reduce((sum, [, samples]) => sum + 16 * samples.length, data.length),
    read: (index, span, into) => into.addColumns(series[index]?.[1] ?? new SampleColumns(), span),
  };
};

/** Finds where each series of a page starts. @throws Error if the checksum doesn't match */
export const openPage = (page: Pick<Page, 'crc' | 'data'>): OpenPage => {
  if (page.crc !== null) return openRowPage(page.data, page.crc);
  const bytes = new Uint8Array(zstdDecompressSync(page.data)); // copied out of its chunk
  const all = new Reader(bytes);
  const sizes = [all.varint(), all.varint(), all.varint()] as const;
  const from = {
    forms: new Reader(all.take(sizes[0])),
    gaps: new Reader(all.take(sizes[1])),
    planes: new Reader(all.take(sizes[2])),
  };
  const { forms, gaps, planes } = from;
  const clocks: Clock[] = [];
  const refs: number[] = [];
  /** For each series: its clock, and its positions in the three streams. */
  const starts = new Int32Array(4 * forms.varint());
  for (let at = 0, ref = 0; at < starts.length; at += 4) {
    refs.push((ref += forms.varint()));
    const clock = (forms.varint() || clocks.push(clockOf(readInstants(from)))) - 1;
    const instants = clocks[clock]?.instants;
    if (instants === undefined) throw new RangeError('a series of a page has no timestamps');
    starts[at] = clock;
    starts[at + 1] = forms.position;
    starts[at + 2] = gaps.position;
    starts[at + 3] = planes.position;
    skipSamples(from, instants.length);
  }
  return {
    refs,
    bytes: clocks.reduce(
      (sum, { instants }) => sum + 8 * instants.length,
      PAGE_OBJECT_BYTES + bytes.length + 2 * starts.byteLength,
    ),
    read: (index, span, into) => {
      forms.position = starts[4 * index + 1] ?? 0;
      gaps.position = starts[4 * index + 2] ?? 0;
      planes.position = starts[4 * index + 3] ?? 0;
      readSamples(from, clocks[starts[4 * index] ?? 0] ?? clockOf([]), span, into);
    },
  };
};

const buffer = new SampleBuffer();

/** All samples of the series at an index of a page's `refs`. */
export const samplesIn = (page: OpenPage, index: number): SampleColumns => {
  page.read(index, ALL_SAMPLES, buffer);
  return buffer.take();
};

/**
 * Decodes all series of a page by reference, one at a time.
 * @throws Error if the checksum doesn't match
 */
export function* decodePage(page: Pick<Page, 'crc' | 'data'>): Generator<readonly [number, SampleColumns]> {
  const open = openPage(page);
  for (const [index, ref] of open.refs.entries()) yield [ref, samplesIn(open, index)];
}
