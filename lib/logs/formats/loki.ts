import { BinaryReader } from '@bufbuild/protobuf/wire';
import { z } from 'zod';

import { readMessage } from '#lib/metrics/protobuf/message.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { listOf, objectOf } from '#lib/traces/otlp/json-values.ts';

import type { LogEntry, LogStream } from '../log-stream.ts';
import { parseSelector } from '../logql/parse.ts';

import { metadataOf, readableStream, readOrNull } from './entries.ts';
import type { Field } from './entries.ts';
import { instantOf } from './instant.ts';

const PushSchema = z.object({ streams: z.array(z.unknown()) });
const StreamSchema = z.object({
  stream: z.unknown().optional(),
  /** Of the deprecated `/api/prom/push`. */
  labels: z.string().nullish(),
  values: z.array(z.unknown()).nullable(),
});

/** Labels as in `{job="varlogs"}`. */
const labelsOf = (text: string): Labels =>
  Object.fromEntries(parseSelector(text).map(({ name, value }) => [name, value]));

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** The fields of an object as texts, without those that are null. @throws TypeError if it is no object */
const fieldsOf = (from: unknown): Field[] =>
  Object.entries(objectOf(from)).flatMap(([name, value]): Field[] =>
    value === null ? [] : [[name, textOf(value)]],
  );

const entryFrom = (from: unknown): LogEntry | null => {
  const [time, line, ...metadata] = listOf(from);
  const at = typeof time === 'string' ? instantOf(time) : null;
  if (at === null || line === undefined || line === null) return null;
  return { us: at.us, ns: at.ns, line: textOf(line), metadata: metadataOf(metadata.flatMap(fieldsOf)) };
};

const streamFrom = (from: unknown): LogStream => {
  const parsed = StreamSchema.safeParse(from);
  if (!parsed.success) return readableStream(null, [null]);
  const { stream, labels, values } = parsed.data;
  return readableStream(
    readOrNull(() => (stream == null ? labelsOf(labels ?? '{}') : Object.fromEntries(fieldsOf(stream)))),
    (values ?? []).map((value) => readOrNull(() => entryFrom(value))),
  );
};

/**
 * Reads the JSON that Loki's clients push (Loki documentation, "Ingest logs").
 * @throws Error if it is malformed
 */
export const parseLokiJson = (body: string): readonly LogStream[] => {
  const parsed = PushSchema.safeParse(JSON.parse(body));
  if (!parsed.success) {
    const [issue] = parsed.error.issues;
    throw new TypeError(`${issue?.path.join('.') ?? ''}: ${issue?.message ?? 'invalid'}`);
  }
  return parsed.data.streams.map(streamFrom);
};

/** A line with the labels of its stream. */
export interface LabelledLine extends LogEntry {
  readonly labels: Labels;
}

/** Writes the JSON that Loki and VictoriaLogs receive. */
export const lokiJson = (lines: readonly LabelledLine[]): string =>
  JSON.stringify({
    streams: [...Map.groupBy(lines, ({ labels }) => labels)].map(([stream, entries]) => ({
      stream,
      values: entries.map(({ us, ns, line, metadata }) => [
        `${us}${String(ns).padStart(3, '0')}`,
        line,
        ...(Object.keys(metadata).length === 0 ? [] : [metadata]),
      ]),
    })),
  });

const readPair = (reader: BinaryReader): [name: string, value: string] => {
  const pair: [string, string] = ['', ''];
  readMessage(reader, (field) => {
    if (field !== 1 && field !== 2) return false;
    pair[field - 1] = reader.string();
    return true;
  });
  return pair;
};

const readEntry = (reader: BinaryReader): LogEntry => {
  let [seconds, nanoseconds, line] = [0, 0, ''];
  const metadata: [string, string][] = [];
  readMessage(reader, (field) => {
    if (field === 1)
      readMessage(reader, (part) => {
        if (part === 1) seconds = Number(reader.int64());
        else if (part === 2) nanoseconds = reader.int32();
        else return false;
        return true;
      });
    else if (field === 2) line = reader.string();
    else if (field === 3) metadata.push(readPair(reader));
    else return false;
    return true;
  });
  const us = Math.floor(nanoseconds / 1000); // below 0 for some times before a full second
  return {
    us: seconds * 1e6 + us,
    ns: nanoseconds - us * 1000,
    line,
    metadata: metadataOf(metadata),
  };
};

/**
 * Reads a `PushRequest` (grafana/loki, `pkg/push/push.proto`).
 * @throws Error if it is malformed
 */
export const parseLokiProtobuf = (body: Uint8Array): readonly LogStream[] => {
  const streams: LogStream[] = [];
  const reader = new BinaryReader(body);
  while (reader.pos < reader.len) {
    const [field, type] = reader.tag();
    if (field !== 1) {
      reader.skip(type, field);
      continue;
    }
    let labels = '';
    const entries: LogEntry[] = [];
    readMessage(reader, (part) => {
      if (part === 1) labels = reader.string();
      else if (part === 2) entries.push(readEntry(reader));
      else return false;
      return true;
    });
    streams.push(readableStream(labels === '' ? {} : readOrNull(() => labelsOf(labels)), entries));
  }
  return streams;
};
