import { BinaryReader } from '@bufbuild/protobuf/wire';

import type { Exemplar } from '#lib/model/series/exemplar.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Task } from '#lib/model/task.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { readCount, readMessage } from '#lib/metrics/protobuf/message.ts';
import { HistogramMessage } from '#lib/metrics/protobuf/native-histogram.ts';
import type { HistogramPart } from '#lib/metrics/protobuf/native-histogram.ts';

import { toCustomBuckets } from './classic-histogram.ts';
import type { Draft } from './draft.ts';
import { boundText } from './format.ts';
import type { HistogramSettings } from './histogram-settings.ts';
import type { MetricMetadata } from './metadata.ts';
import { latin1, Rejected } from './text-key.ts';

/** Field numbers of `io.prometheus.client.MetricFamily` and the messages in it. */
const FAMILY = { name: 1, help: 2, type: 3, metric: 4, unit: 5 } as const;
export const METRIC = {
  label: 1,
  gauge: 2,
  counter: 3,
  summary: 4,
  untyped: 5,
  stampMs: 6,
  histogram: 7,
} as const;
const NATIVE: Readonly<Record<number, HistogramPart>> = {
  1: 'count',
  2: 'sum',
  4: 'countFloat',
  5: 'schema',
  6: 'zeroThreshold',
  7: 'zeroCount',
  8: 'zeroCountFloat',
  9: 'negativeSpans',
  10: 'negativeDeltas',
  11: 'negativeCounts',
  12: 'positiveSpans',
  13: 'positiveDeltas',
  14: 'positiveCounts',
};
const BUCKET = 3;
const EXEMPLARS = 16;

const TYPES = ['counter', 'gauge', 'summary', 'unknown', 'histogram', 'gaugehistogram'] as const;

/** Reading this many metrics takes about a millisecond. */
const PIECE_METRICS = 500;

const NONE: readonly Exemplar[] = [];

interface Family {
  readonly name: string;
  readonly help: string;
  readonly unit: string;
  readonly type: (typeof TYPES)[number];
  /** Where its metrics are. */
  readonly metrics: readonly number[];
}

/** Reads the family that follows, and skips its metrics. */
export const readFamily = (reader: BinaryReader): Family => {
  let [name, help, unit, type] = ['', '', '', 0];
  const metrics: number[] = [];
  readMessage(reader, (field, wire) => {
    if (field === FAMILY.name) name = reader.string();
    else if (field === FAMILY.help) help = reader.string();
    else if (field === FAMILY.unit) unit = reader.string();
    else if (field === FAMILY.type) type = reader.int32();
    else {
      if (field === FAMILY.metric) metrics.push(reader.pos);
      reader.skip(wire, field);
    }
    return true;
  });
  const known = TYPES[type];
  if (!isLabelName(name)) throw new RangeError('a metric has an invalid name');
  if (known === undefined) throw new RangeError(`a metric has the unknown type ${type}`);
  return { name, help, unit, type: known, metrics };
};

const readLabel = (reader: BinaryReader): readonly [string, string] => {
  const pair: [string, string] = ['', ''];
  readMessage(reader, (field) => {
    if (field !== 1 && field !== 2) return false;
    pair[field - 1] = reader.string();
    return true;
  });
  if (!isLabelName(pair[0])) throw new RangeError('a label has an invalid name');
  return pair;
};

/** Reads a `google.protobuf.Timestamp`. */
export const readTime = (reader: BinaryReader): Ms => {
  let [seconds, nanos] = [0, 0];
  readMessage(reader, (field) => {
    if (field === 1) seconds = Number(reader.int64());
    else if (field === 2) nanos = reader.int32();
    else return false;
    return true;
  });
  return seconds * 1000 + Math.trunc(nanos / 1e6);
};

const readExemplar = (reader: BinaryReader): Exemplar => {
  const labels: (readonly [string, string])[] = [];
  let value = 0;
  let at: Ms | null = null;
  readMessage(reader, (field) => {
    if (field === 1) labels.push(readLabel(reader));
    else if (field === 2) value = reader.double();
    else if (field === 3) at = readTime(reader);
    else return false;
    return true;
  });
  return { labels: Object.fromEntries(labels), value, at };
};

/** A sample of a metric: the suffix of its name, and the label that only it has. */
interface Part {
  readonly suffix: '' | '_count' | '_sum' | '_bucket';
  readonly label: readonly [name: string, value: number] | null;
  readonly value: number;
  readonly exemplars: readonly Exemplar[];
}
const part = (suffix: Part['suffix'], value: number, exemplars = NONE): Part => ({
  suffix,
  label: null,
  value,
  exemplars,
});

/** A counter, gauge or untyped metric. Only counters have exemplars. */
const readNumber = (reader: BinaryReader, isCounter: boolean): Part[] => {
  let value = 0;
  let exemplars = NONE;
  readMessage(reader, (field) => {
    if (field === 1) value = reader.double();
    else if (field === 2 && isCounter) exemplars = [readExemplar(reader)];
    else return false;
    return true;
  });
  return [part('', value, exemplars)];
};

const readSummary = (reader: BinaryReader): Part[] => {
  let [count, sum] = [0, 0];
  const quantiles: Part[] = [];
  readMessage(reader, (field) => {
    if (field === 1) count = readCount(reader);
    else if (field === 2) sum = reader.double();
    else if (field === 3) {
      let [quantile, value] = [0, 0];
      readMessage(reader, (inner) => {
        if (inner === 1) quantile = reader.double();
        else if (inner === 2) value = reader.double();
        else return false;
        return true;
      });
      quantiles.push({ ...part('', value), label: ['quantile', quantile] });
    } else return false;
    return true;
  });
  return [part('_count', count), part('_sum', sum), ...quantiles];
};

interface ReadHistogram {
  readonly native: HistogramMessage;
  readonly exemplars: readonly Exemplar[];
  readonly buckets: readonly {
    readonly bound: number;
    readonly count: number;
    readonly exemplars: readonly Exemplar[];
  }[];
}

const readHistogram = (reader: BinaryReader): ReadHistogram => {
  const native = new HistogramMessage(reader);
  const exemplars: Exemplar[] = [];
  const buckets: ReadHistogram['buckets'][number][] = [];
  readMessage(reader, (field, type) => {
    const known = NATIVE[field];
    if (known !== undefined) native.read(known, type);
    else if (field === EXEMPLARS) exemplars.push(readExemplar(reader));
    else if (field === BUCKET) {
      let [bound, count, float, found] = [0, 0, 0, NONE];
      readMessage(reader, (inner) => {
        if (inner === 1) count = readCount(reader);
        else if (inner === 2) bound = reader.double();
        else if (inner === 3) found = [readExemplar(reader)];
        else if (inner === 4) float = reader.double();
        else return false;
        return true;
      });
      buckets.push({ bound, count: float > 0 ? float : count, exemplars: found });
    } else return false;
    return true;
  });
  return { native, exemplars, buckets };
};

const classicParts = ({ native, buckets }: ReadHistogram): Part[] => {
  const { count, sum } = native;
  const hasLast = buckets.at(-1)?.bound === Number.POSITIVE_INFINITY;
  return [
    part('_count', count),
    part('_sum', sum),
    ...[...buckets, ...(hasLast ? [] : [{ bound: Number.POSITIVE_INFINITY, count, exemplars: NONE }])].map(
      (bucket): Part => ({
        suffix: '_bucket',
        label: ['le', bucket.bound],
        value: bucket.count,
        exemplars: bucket.exemplars,
      }),
    ),
  ];
};

/** Reads a metric and adds its samples. */
const readMetric = (
  body: Uint8Array,
  at: number,
  { name, type }: Family,
  settings: HistogramSettings,
  draft: Draft,
): void => {
  const reader = new BinaryReader(body.subarray(at));
  let rawLabels = '';
  const labels: (readonly [string, string])[] = [];
  let stampMs: Ms | null = null;
  let parts: Part[] = [];
  let histogram: ReadHistogram | null = null;
  readMessage(reader, (field) => {
    if (field === METRIC.label) {
      const from = at + reader.pos;
      labels.push(readLabel(reader));
      rawLabels += latin1(body, from, at + reader.pos);
    } else if (field === METRIC.stampMs) stampMs = Number(reader.int64()) || null;
    else if (field === METRIC.counter && type === 'counter') parts = readNumber(reader, true);
    else if (field === METRIC.gauge && type === 'gauge') parts = readNumber(reader, false);
    else if (field === METRIC.untyped && type === 'unknown') parts = readNumber(reader, false);
    else if (field === METRIC.summary && type === 'summary') parts = readSummary(reader);
    else if (field === METRIC.histogram && type.endsWith('histogram')) histogram = readHistogram(reader);
    else return false;
    return true;
  });
  // The first byte keeps them apart from the keys of texts.
  const key = `\u0000${name}\u0000${rawLabels}`;
  const found: ReadHistogram | null = histogram;
  if (found !== null) parts = histogramParts(found);
  for (const { suffix, label, value, exemplars } of parts)
    draft.add({
      key: `${key}\u0000${suffix}\u0000${label?.[1] ?? ''}`,
      at,
      value,
      stampMs,
      exemplars,
      labels: () =>
        Object.fromEntries([
          ...labels,
          ['__name__', name + suffix],
          ...(label === null ? [] : [[label[0], boundText(label[1])]]),
        ]),
    });

  /** Adds the native form of a histogram. @returns the samples of its classic form */
  function histogramParts(read: ReadHistogram): Part[] {
    const isGauge = type === 'gaugehistogram';
    const isNative = settings.readsNative && read.native.isNative;
    const { count, sum } = read.native;
    const value = isNative
      ? read.native.toHistogram(isGauge)
      : settings.convertsClassic
        ? toCustomBuckets({ buckets: read.buckets, count, sum }, isGauge)
        : null;
    if (value === null) return classicParts(read);
    const given = read.exemplars.length > 0 ? read.exemplars : read.buckets.flatMap((each) => each.exemplars);
    draft.add({
      key,
      at,
      value,
      stampMs,
      exemplars: given.filter((exemplar) => exemplar.at !== null),
      labels: () => Object.fromEntries([...labels, ['__name__', name]]),
    });
    return settings.keepsClassic && (read.buckets.length > 0 || !isNative) ? classicParts(read) : [];
  }
};

/**
 * Reads a body of length-delimited metric families.
 * @throws Rejected
 */
export function* readFamilies(body: Uint8Array, settings: HistogramSettings, draft: Draft): Task<void> {
  const reader = new BinaryReader(body);
  let metrics = 0;
  let at = 0;
  try {
    while (reader.pos < reader.len) {
      at = reader.pos;
      const family = readFamily(reader);
      for (at of family.metrics) {
        if ((metrics += 1) % PIECE_METRICS === 0) yield;
        readMetric(body, at, family, settings, draft);
      }
    }
  } catch (cause) {
    // The reader throws errors of several types, all of them about the bytes.
    if (cause instanceof RangeError || (cause instanceof Error && cause.constructor === Error))
      throw new Rejected(messageOf(cause), at);
    throw cause;
  }
}

/** The metadata of an accepted body. */
export const familyMetadata = (body: Uint8Array): MetricMetadata[] => {
  const reader = new BinaryReader(body);
  const found: MetricMetadata[] = [];
  while (reader.pos < reader.len) {
    const { name, type, help, unit } = readFamily(reader);
    found.push({ metric: name, type, help, unit });
  }
  return found;
};
