import { constants, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import { addLabel } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { Reader, Writer } from './byte-stream.ts';
import type { StoredSeries } from './series-index.ts';

const COMPRESSION = { params: { [constants.ZSTD_c_checksumFlag]: 1 } };

/** Encodes series compactly: each text once, then the series with the numbers of their texts. */
export const encodeSeries = (series: readonly StoredSeries[]): Uint8Array => {
  const texts = new Map<string, number>();
  const out = new Writer();
  const text = (given: string): void => {
    const known = texts.get(given) ?? texts.size;
    texts.set(given, known);
    out.varint(known);
  };
  out.varint(series.length);
  let [ref, clock] = [0, 0];
  for (const one of series) {
    out.signed(one.ref - ref);
    ({ ref } = one);
    out.byte(one.clock === null ? 0 : one.report ? 2 : 1);
    if (one.clock !== null) {
      out.signed(one.clock - clock);
      ({ clock } = one);
    }
    const labels = Object.entries(one.labels);
    out.varint(labels.length);
    for (const [name, value] of labels) {
      text(name);
      text(value);
    }
  }
  const list = Buffer.from(JSON.stringify([...texts.keys()]));
  const length = new Writer();
  length.varint(list.length);
  return zstdCompressSync(Buffer.concat([length.bytes(), list, out.bytes()]), COMPRESSION);
};

const textsOf = (bytes: Uint8Array): readonly string[] => {
  const texts: unknown = JSON.parse(Buffer.from(bytes).toString());
  if (!Array.isArray(texts) || !texts.every((text) => typeof text === 'string'))
    throw new TypeError('the labels of a list of series can’t be read');
  return texts;
};

const readSeries = (reader: Reader, texts: readonly string[], metric: string | null): StoredSeries[] => {
  const text = (): string => texts[reader.varint()] ?? '';
  const labels = (): Labels => {
    const found: Record<string, string> = {};
    for (let left = reader.varint(); left > 0; left -= 1) addLabel(found, text(), text());
    return found;
  };
  /** Moves past the labels if they are of another metric. */
  const skipOther = (): boolean => {
    const start = reader.position;
    let name = '';
    for (let left = reader.varint(); left > 0; left -= 1)
      if (text() === '__name__') name = text();
      else reader.varint();
    if (name === metric) reader.position = start;
    return name !== metric;
  };
  const series: StoredSeries[] = [];
  let [ref, lastClock] = [0, 0];
  for (let left = reader.varint(); left > 0; left -= 1) {
    ref += reader.signed();
    const kind = reader.byte();
    if (kind !== 0) lastClock += reader.signed();
    if (metric !== null && skipOther()) continue;
    series.push({ ref, clock: kind === 0 ? null : lastClock, report: kind === 2, labels: labels() });
  }
  return series;
};

export interface OpenSeries {
  readonly texts: readonly string[];
  /** Decodes the series with a metric name; null: all. */
  readonly read: (metric: string | null) => StoredSeries[];
}

/**
 * Reads the names and values of all labels in a list, which often show that it has no series of a query.
 * @throws Error if the data is damaged
 */
export const openSeries = (data: Uint8Array): OpenSeries => {
  const bytes = zstdDecompressSync(data);
  const reader = new Reader(bytes);
  const texts = textsOf(reader.take(reader.varint()));
  const rest = new Uint8Array(bytes.subarray(reader.position)); // a view would keep a much larger buffer alive
  return { texts, read: (metric) => readSeries(new Reader(rest), texts, metric) };
};

/** @throws Error if the data is damaged */
export const decodeSeries = (data: Uint8Array): StoredSeries[] => openSeries(data).read(null);
