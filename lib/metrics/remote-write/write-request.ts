import { BinaryReader } from '@bufbuild/protobuf/wire';
import type { WireType } from '@bufbuild/protobuf/wire';

import { readList, readMessage } from '#lib/metrics/protobuf/message.ts';
import { HistogramMessage } from '#lib/metrics/protobuf/native-histogram.ts';
import type { HistogramPart } from '#lib/metrics/protobuf/native-histogram.ts';
import type { Exemplar } from '#lib/model/series/exemplar.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { readsStarts } from '#lib/model/series/features.ts';

/** A series with everything that was written to it. */
export interface WrittenSeries extends SeriesPoints {
  readonly exemplars: readonly Exemplar[];
}

/** A series to send, with samples, exemplars or both. */
export type SentSeries = SeriesPoints & Partial<WrittenSeries>;

/** What a sender wrote. */
export interface WriteRequest {
  readonly series: readonly WrittenSeries[];
  /** Native histograms whose parts contradict each other. */
  readonly invalid: number;
  /** The samples of series with invalid labels, and what is wrong with the first; absent: none. */
  readonly mislabeled?: readonly [reason: string, samples: number];
}

/** Field numbers of the two versions of the message (Prometheus specification, "Remote-Write"). */
export const FIELDS = {
  1: { series: 1, symbols: null, labels: 1, samples: 2, exemplars: 3, histograms: 4 },
  2: { series: 5, symbols: 4, labels: 1, samples: 2, histograms: 3, exemplars: 4 },
} as const;
export type WriteVersion = keyof typeof FIELDS;

const [LABEL_NAME, LABEL_VALUE] = [1, 2];
const [SAMPLE_VALUE, SAMPLE_AT] = [1, 2];
/** The start timestamps, which only version 2 has. */
export const [SAMPLE_START, HISTOGRAM_START] = [3, 17];
const [EXEMPLAR_LABELS, EXEMPLAR_VALUE, EXEMPLAR_AT] = [1, 2, 3];
const HISTOGRAM: Readonly<Record<number, HistogramPart>> = {
  1: 'count',
  2: 'countFloat',
  3: 'sum',
  4: 'schema',
  5: 'zeroThreshold',
  6: 'zeroCount',
  7: 'zeroCountFloat',
  8: 'negativeSpans',
  9: 'negativeDeltas',
  10: 'negativeCounts',
  11: 'positiveSpans',
  12: 'positiveDeltas',
  13: 'positiveCounts',
  14: 'hint',
  16: 'bounds',
};
const [HISTOGRAM_SUM, HISTOGRAM_AT] = [3, 15];
/** The NaN that ends a series. Its bits are compared, because JavaScript doesn't preserve them in a number. */
const STALE = 0x7ff0000000000002n;
const SERIES_PER_STEP = 1000;

/** A series couldn't be found by its labels. */
export class InvalidLabels extends Error {}

/** @throws InvalidLabels */
const labelsFrom = (pairs: readonly (readonly [string, string])[]): Labels => {
  const labels = Object.fromEntries(pairs.filter(([, value]) => value !== ''));
  if (pairs.some(([name]) => !isLabelName(name)) || new Set(pairs.map(([name]) => name)).size < pairs.length)
    throw new InvalidLabels(`invalid labels: ${JSON.stringify(pairs)}`);
  if (labels.__name__ === undefined)
    throw new InvalidLabels(`a series has no name: ${JSON.stringify(labels)}`);
  return labels;
};

const readLabel = (reader: BinaryReader): readonly [string, string] => {
  const pair: [string, string] = ['', ''];
  readMessage(reader, (field) => {
    if (field !== LABEL_NAME && field !== LABEL_VALUE) return false;
    pair[field === LABEL_NAME ? 0 : 1] = reader.string();
    return true;
  });
  return pair;
};

/** The labels in consecutive fields of a series. @throws Error if a series couldn't be found by them */
export const readFields = (fields: Uint8Array): Labels => {
  const reader = new BinaryReader(fields);
  const pairs: (readonly [string, string])[] = [];
  while (reader.pos < reader.len) {
    reader.tag();
    pairs.push(readLabel(reader));
  }
  return labelsFrom(pairs);
};

/**
 * Decodes the body of a remote-write request, uncompressed.
 * @throws Error if it is malformed
 */
export function* decodeWriteRequest(body: Uint8Array, version: WriteVersion): Task<WriteRequest> {
  const fields = FIELDS[version];
  const reader = new BinaryReader(body);
  const view = new DataView(body.buffer, body.byteOffset, body.byteLength);
  const symbols: string[] = [];
  const series: WrittenSeries[] = [];
  let invalid = 0;
  let mislabeled: WriteRequest['mislabeled'];
  const withStarts = version === 2 && readsStarts();
  const started = (sample: Sample, start: Ms): Sample => (start === 0 ? sample : { ...sample, start });

  const message = (read: Parameters<typeof readMessage>[1]): void => readMessage(reader, read);
  const isStaleMarker = (): boolean => {
    if (reader.pos + 8 > reader.len) throw new RangeError('the body ends within a value');
    return view.getBigUint64(reader.pos, true) === STALE;
  };
  const sample = (): Sample => {
    let [at, value, stale, start] = [0, 0, false, 0];
    message((field) => {
      if (field === SAMPLE_VALUE) {
        stale = isStaleMarker();
        value = reader.double();
      } else if (field === SAMPLE_AT) at = Number(reader.int64());
      else if (field === SAMPLE_START && withStarts) start = Number(reader.int64());
      else return false;
      return true;
    });
    return started({ at, value: stale ? 0 : value, stale }, start);
  };
  /** Null: its parts contradict each other. */
  const histogram = (): Sample | null => {
    const found = new HistogramMessage(reader);
    let [at, stale, start] = [0, false, 0];
    message((field, type) => {
      const part = HISTOGRAM[field];
      if (field === HISTOGRAM_SUM) stale = isStaleMarker();
      if (part !== undefined) found.read(part, type);
      else if (field === HISTOGRAM_AT) at = Number(reader.int64());
      else if (field === HISTOGRAM_START && withStarts) start = Number(reader.int64());
      else return false;
      return true;
    });
    if (stale) return { at, value: 0, stale };
    try {
      return started({ at, value: Number.NaN, stale, histogram: found.toHistogram() }, start);
    } catch (cause) {
      if (cause instanceof RangeError) return null;
      throw cause;
    }
  };
  const symbol = (): string => {
    const index = reader.uint32();
    const text = symbols[index];
    if (text === undefined) throw new RangeError(`there is no symbol ${index}`);
    return text;
  };
  /** The names and values of labels, or references to them. */
  const readLabels = (type: WireType, into: (readonly [string, string])[]): void => {
    if (version === 1) {
      into.push(readLabel(reader));
      return;
    }
    const texts: string[] = [];
    readList(reader, type, texts, symbol);
    for (let i = 0; i + 1 < texts.length; i += 2) into.push([texts[i] ?? '', texts[i + 1] ?? '']);
  };
  const exemplar = (): Exemplar => {
    const labels: (readonly [string, string])[] = [];
    let [value, at] = [0, 0];
    message((field, type) => {
      if (field === EXEMPLAR_LABELS) readLabels(type, labels);
      else if (field === EXEMPLAR_VALUE) value = reader.double();
      else if (field === EXEMPLAR_AT) at = Number(reader.int64());
      else return false;
      return true;
    });
    return { labels: Object.fromEntries(labels), value, at };
  };
  const addSeries = (): void => {
    const labels: (readonly [string, string])[] = [];
    const samples: Sample[] = [];
    const exemplars: Exemplar[] = [];
    let hasHistograms = false;
    message((field, type) => {
      if (field === fields.samples) samples.push(sample());
      else if (field === fields.labels) readLabels(type, labels);
      else if (field === fields.exemplars) exemplars.push(exemplar());
      else if (field === fields.histograms) {
        const found = histogram();
        if (found === null) invalid += 1;
        else samples.push(found);
        hasHistograms = true;
      } else return false;
      return true;
    });
    if (hasHistograms) samples.sort((a, b) => a.at - b.at); // they are listed apart from numbers
    try {
      series.push({ labels: labelsFrom(labels), samples, exemplars });
    } catch (cause) {
      if (!(cause instanceof InvalidLabels)) throw cause;
      mislabeled = [mislabeled?.[0] ?? cause.message, (mislabeled?.[1] ?? 0) + samples.length];
    }
  };

  while (reader.pos < reader.len) {
    const [field, type] = reader.tag();
    if (field === fields.series) addSeries();
    else if (field === fields.symbols) symbols.push(reader.string());
    else reader.skip(type, field);
    if (series.length % SERIES_PER_STEP === SERIES_PER_STEP - 1) yield;
  }
  return { series, invalid, ...(mislabeled === undefined ? {} : { mislabeled }) };
}
