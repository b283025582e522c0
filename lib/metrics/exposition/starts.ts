import { BinaryReader } from '@bufbuild/protobuf/wire';

import { readMessage } from '#lib/metrics/protobuf/message.ts';
import type { ScrapedStart } from '#lib/metrics/tsdb/start-writer.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ExpositionFormat } from './cache.ts';
import type { Draft } from './draft.ts';
import { LineReader } from './line-reader.ts';
import { METRIC, readFamily, readTime } from './protobuf.ts';
import type { SeriesTable } from './series-table.ts';
import { latin1, parseKey, Rejected } from './text-key.ts';

/** Start timestamps, by the offset of their sample in a body. */
type Starts = Map<number, Ms>;

/** Reading this many lines or metrics takes about a millisecond. */
const PIECE = 500;

/** The field of a `Metric` with its value, and the field of that with its start timestamp. */
const START_FIELDS: Readonly<Record<string, readonly [value: number, start: number]>> = {
  counter: [METRIC.counter, 3],
  summary: [METRIC.summary, 4],
  histogram: [METRIC.histogram, 15],
  gaugehistogram: [METRIC.histogram, 15],
};

/** @returns 0 if the metric has none */
const startOfMetric = (reader: BinaryReader, [value, start]: readonly [number, number]): Ms => {
  let found = 0;
  readMessage(reader, (field) => {
    if (field !== value) return false;
    readMessage(reader, (inner) => {
      if (inner === start) found = readTime(reader);
      return inner === start;
    });
    return true;
  });
  return found;
};

function* startsInFamilies(body: Uint8Array): Task<Starts> {
  const starts: Starts = new Map();
  const reader = new BinaryReader(body);
  let read = 0;
  while (reader.pos < reader.len) {
    const { type, metrics } = readFamily(reader);
    const fields = START_FIELDS[type];
    if (fields === undefined) continue;
    for (const at of metrics) {
      if ((read += 1) % PIECE === 0) yield;
      try {
        starts.set(at, startOfMetric(new BinaryReader(body.subarray(at)), fields));
      } catch (cause) {
        throw new Rejected(messageOf(cause), at);
      }
    }
  }
  return starts;
}

/** The labels that only some samples of a metric have, by its type. */
const PART_LABELS: Readonly<Record<string, string>> = { histogram: 'le', summary: 'quantile' };

/** A line `…_created` follows the samples of the metric that it belongs to. */
function* startsInOpenMetrics(body: Uint8Array): Task<Starts> {
  const starts: Starts = new Map();
  const reader = new LineReader(body, 'openmetrics');
  const metricOf = (at: number, keyEnd: number): string => {
    const own = PART_LABELS[reader.family.type];
    const labels = Object.entries(parseKey(body, at, keyEnd));
    return labelsKey(Object.fromEntries(labels.filter(([name]) => name !== '__name__' && name !== own)));
  };
  let waiting: (readonly [at: number, keyEnd: number])[] = [];
  let read = 0;
  while (reader.hasMore) {
    if ((read += 1) % PIECE === 0) yield;
    const line = reader.next;
    if (reader.read()) {
      waiting.push([reader.at, reader.keyEnd]);
      continue;
    }
    const isComment = reader.keyEnd <= line;
    if (!isComment) {
      const seconds = Number.parseFloat(latin1(body, reader.keyEnd, reader.next));
      const metric = metricOf(reader.at, reader.keyEnd);
      for (const [at, keyEnd] of waiting) {
        if ((read += 1) % PIECE === 0) yield;
        if (metricOf(at, keyEnd) === metric) starts.set(at, Math.trunc(seconds * 1000));
      }
    }
    waiting = [];
  }
  return starts;
}

/**
 * Finds the start timestamps in a body whose samples have been read. This is a pass of its own, so that it costs
 * nothing unless they are wanted.
 * @returns them by the offset of their sample
 * @throws Rejected
 */
export function* startsIn(body: Uint8Array, format: ExpositionFormat): Task<ReadonlyMap<number, Ms>> {
  if (format === 'text') return new Map();
  const starts = yield* format === 'protobuf' ? startsInFamilies(body) : startsInOpenMetrics(body);
  for (const [at, start] of starts) if (start === 0 || !Number.isSafeInteger(start)) starts.delete(at);
  return starts;
}

/** Assigns the result of `startsIn` to the series of the body, which must just have been accepted. */
export const startsBySeries = (
  starts: ReadonlyMap<number, Ms>,
  { samples, offsets }: Draft,
  series: SeriesTable,
): ScrapedStart[] =>
  samples.flatMap((sample, i) => {
    const start = starts.get(offsets?.[i] ?? -1);
    const ref = series.refOf(sample);
    if (start === undefined || ref === null) return [];
    return [{ ref, start, value: sample.value, stampMs: sample.stampMs }];
  });
