import { Reader, Writer } from '#lib/metrics/tsdb/byte-stream.ts';

import type { Labels } from '#lib/model/series/labels.ts';

import { LEVELS, levelOfLabels, numberedLevel } from './level.ts';
import type { Level } from './level.ts';
import type { LogStream } from './log-stream.ts';

/** What the lines with the same metadata names share. */
export interface RecordContext {
  /** Null: the line itself tells it. */
  readonly level: Level | null;
  readonly keys: readonly string[];
}

/** What a line needs besides its text. */
const ENTRY_BYTES = 16;

/** Encodes lines for the journal. The store reads them from there, too. */
export const encodeRecord = (streams: readonly LogStream[]): Uint8Array => {
  const contexts = new Map<string, { readonly index: number; readonly context: RecordContext }>();
  const contextOf = (labels: Labels, metadata: Labels, numbered: Level | null): number => {
    const keys = Object.keys(metadata);
    const level = (keys.length === 0 ? null : levelOfLabels(metadata)) ?? levelOfLabels(labels) ?? numbered;
    const key = `${level ?? ''}\n${keys.join('\n')}`;
    let known = contexts.get(key);
    if (known === undefined) {
      known = { index: contexts.size, context: { level, keys } };
      contexts.set(key, known);
    }
    return known.index;
  };
  let size = 1024;
  for (const { entries } of streams) for (const { line } of entries) size += line.length + ENTRY_BYTES;
  const lines = new Writer(size);
  lines.varint(streams.length);
  for (const { labels, entries } of streams) {
    const names = Object.keys(labels);
    lines.varint(names.length);
    for (const name of names) {
      lines.text(name);
      lines.text(labels[name] ?? '');
    }
    lines.varint(entries.length);
    const bare = contextOf(labels, {}, null);
    let before = 0;
    for (const { us, ns, line, metadata } of entries) {
      const values = Object.values(metadata);
      const numbered = numberedLevel(line);
      lines.signed(us - before);
      lines.varint(ns);
      lines.varint(values.length === 0 && numbered === null ? bare : contextOf(labels, metadata, numbered));
      lines.text(line);
      for (const value of values) lines.text(value);
      before = us;
    }
  }
  const head = new Writer();
  head.varint(contexts.size);
  for (const { context } of contexts.values()) {
    head.varint(context.level === null ? LEVELS.length : LEVELS.indexOf(context.level));
    head.varint(context.keys.length);
    for (const name of context.keys) head.text(name);
  }
  return Buffer.concat([head.bytes(), lines.bytes()]);
};

/** Receives what a record contains. */
export interface RecordSink {
  contexts(contexts: readonly RecordContext[]): void;
  /** The next lines belong to this stream. */
  stream(labels: Labels): void;
  /** The text of the line is in the record, and the values of its metadata follow. */
  line(us: number, ns: number, context: number, from: number, to: number): void;
}

/** @throws RangeError if the record isn't as long as it says */
export const readRecord = (bytes: Uint8Array, sink: RecordSink): void => {
  const reader = new Reader(bytes);
  const contexts = Array.from({ length: reader.varint() }, (): RecordContext => {
    const level = LEVELS[reader.varint()] ?? null;
    return { level, keys: Array.from({ length: reader.varint() }, () => reader.text()) };
  });
  sink.contexts(contexts);
  const streams = reader.varint();
  for (let i = 0; i < streams; i += 1) {
    const names = reader.varint();
    const labels: [string, string][] = [];
    for (let j = 0; j < names; j += 1) labels.push([reader.text(), reader.text()]);
    sink.stream(Object.fromEntries(labels));
    const lines = reader.varint();
    let us = 0;
    for (let j = 0; j < lines; j += 1) {
      us += reader.signed();
      const ns = reader.varint();
      const context = reader.varint();
      const size = reader.varint();
      const from = reader.position;
      reader.skip(size);
      for (const _ of contexts[context]?.keys ?? []) reader.skip(reader.varint());
      sink.line(us, ns, context, from, from + size);
    }
  }
};
