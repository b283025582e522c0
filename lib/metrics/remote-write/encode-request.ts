import { BinaryWriter } from '@bufbuild/protobuf/wire';

import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import type { Exemplar } from '#lib/model/series/exemplar.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';

import { writeHistogram } from './encode-histogram.ts';
import { FIELDS, HISTOGRAM_START, SAMPLE_START } from './write-request.ts';
import type { SentSeries, WriteVersion } from './write-request.ts';

/** The NaN that ends a series. Its bits are written, because JavaScript doesn't preserve them in a number. */
const STALE = 0x7ff0000000000002n;
const TYPES = ['', 'counter', 'gauge', 'histogram', 'gaugehistogram', 'summary', 'info', 'stateset'];
const typeNumber = (type: string): number => Math.max(0, TYPES.indexOf(type));

const [VARINT, BITS_64, BYTES] = [0, 1, 2];

const sortedNames = (labels: Labels): string[] => Object.keys(labels).sort();

/** @param writeLabels writes the fields of a label set */
const writeExemplars = (
  out: BinaryWriter,
  exemplars: readonly Exemplar[],
  version: WriteVersion,
  writeLabels: (out: BinaryWriter, labels: Labels) => void,
): void => {
  for (const { labels, value, at } of exemplars) {
    out.tag(FIELDS[version].exemplars, BYTES).fork();
    writeLabels(out, labels);
    out.tag(2, BITS_64).double(value);
    if (at !== null) out.tag(3, VARINT).int64(Math.round(at));
    out.join();
  }
};

const writeSamples = (out: BinaryWriter, samples: readonly Sample[], version: WriteVersion): void => {
  for (const { at, value, stale, histogram, start = 0 } of samples) {
    const hasStart = start !== 0 && version === 2;
    if (histogram !== undefined) {
      out.tag(FIELDS[version].histograms, BYTES).fork();
      writeHistogram(out, at, histogram);
      if (hasStart) out.tag(HISTOGRAM_START, VARINT).int64(start);
      out.join();
      continue;
    }
    out.tag(2, BYTES).fork().tag(1, BITS_64);
    if (stale) out.fixed64(STALE);
    else out.double(value);
    out.tag(2, VARINT).int64(Math.round(at));
    if (hasStart) out.tag(SAMPLE_START, VARINT).int64(start);
    out.join();
  }
};

export const writeLabels = (out: BinaryWriter, labels: Labels): void => {
  for (const name of sortedNames(labels))
    out
      .tag(1, BYTES)
      .fork()
      .tag(1, BYTES)
      .string(name)
      .tag(2, BYTES)
      .string(labels[name] ?? '')
      .join();
};

const encodeFirst = (series: readonly SentSeries[], metadata: readonly MetricMetadata[]): Uint8Array => {
  const out = new BinaryWriter();
  for (const { labels, samples, exemplars = [] } of series) {
    out.tag(1, BYTES).fork();
    writeLabels(out, labels);
    writeSamples(out, samples, 1);
    writeExemplars(out, exemplars, 1, writeLabels);
    out.join();
  }
  for (const { metric, type, help, unit } of metadata) {
    out.tag(3, BYTES).fork().tag(1, VARINT).int32(typeNumber(type));
    out.tag(2, BYTES).string(metric).tag(4, BYTES).string(help).tag(5, BYTES).string(unit).join();
  }
  return out.finish();
};

const encodeSecond = (series: readonly SentSeries[], metadata: readonly MetricMetadata[]): Uint8Array => {
  const symbols = new Map([['', 0]]);
  const reference = (text: string): number => {
    const known = symbols.get(text) ?? symbols.size;
    symbols.set(text, known);
    return known;
  };
  const about = new Map(metadata.map((each) => [each.metric, each]));
  const writeReferences = (out: BinaryWriter, labels: Labels): void => {
    out.tag(1, BYTES).fork();
    for (const name of sortedNames(labels)) out.uint32(reference(name)).uint32(reference(labels[name] ?? ''));
    out.join();
  };
  const all = new BinaryWriter();
  for (const { labels, samples, exemplars = [] } of series) {
    all.tag(5, BYTES).fork();
    writeReferences(all, labels);
    writeSamples(all, samples, 2);
    writeExemplars(all, exemplars, 2, writeReferences);
    const name = labels.__name__ ?? '';
    const known = about.get(name) ?? about.get(name.replace(/_(?:bucket|count|sum|total)$/, ''));
    if (known !== undefined) {
      all.tag(5, BYTES).fork().tag(1, VARINT).int32(typeNumber(known.type));
      all.tag(3, VARINT).uint32(reference(known.help)).tag(4, VARINT).uint32(reference(known.unit)).join();
    }
    all.join();
  }
  const out = new BinaryWriter();
  for (const text of symbols.keys()) out.tag(4, BYTES).string(text);
  return out.raw(all.finish()).finish();
};

/**
 * Encodes the body of a remote-write request, uncompressed (Prometheus specification, "Remote-Write" 1.0 and 2.0).
 * @param metadata version 1 sends all of it, version 2 what belongs to the series
 */
export const encodeWriteRequest = (
  series: readonly SentSeries[],
  metadata: readonly MetricMetadata[],
  version: WriteVersion,
): Uint8Array => (version === 1 ? encodeFirst : encodeSecond)(series, metadata);
