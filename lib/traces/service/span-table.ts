import { rm } from 'node:fs/promises';

import type { Attributes } from '#lib/model/attributes.ts';
import type { Ms } from '#lib/model/time.ts';
import { openJournal } from '#lib/storage/journal-file.ts';

import type { Span } from '../span.ts';

/**
 * The body of a request with spans. It is journalled as it is, and decoded again if Quorate stops before the spans are
 * in a block.
 */
export interface SpanRequest {
  /** Says how to decode the body, also whether it is compressed. */
  readonly format: string;
  readonly body: Uint8Array;
}

/** Spans that aren't in a block yet. Their requests are in a journal. */
export interface SpanTable {
  /** The number of its journal. */
  readonly number: number;
  readonly spans: readonly Span[];
  /** About how much memory they take. */
  readonly bytes: number;
  /** Resolves when the request is on disk. */
  append(spans: readonly Span[], request: SpanRequest, receivedAt: Ms): Promise<void>;
  /** Waits for requests that are being written. */
  settle(): Promise<void>;
  close(): Promise<void>;
  /** Deletes the journal, because the spans are in a block. */
  remove(): Promise<void>;
}

const SPAN_BYTES = 600;
const ATTRIBUTE_BYTES = 60;

const attributeBytes = (attributes: Attributes): number => {
  let bytes = 0;
  for (const [key, value] of attributes)
    bytes += ATTRIBUTE_BYTES + key.length + (typeof value === 'string' ? value.length : 0);
  return bytes;
};

/** About how much memory a span takes. */
export const spanBytes = ({ attributes }: Span): number => SPAN_BYTES + attributeBytes(attributes);

/** A record of the journal: when the request was received, its format and its body. */
const toRecord = ({ format, body }: SpanRequest, receivedAt: Ms): Uint8Array =>
  Buffer.concat([Buffer.from(`${receivedAt} ${format}\n`), body]);

export const fromRecord = (
  record: Uint8Array,
): { readonly request: SpanRequest; readonly receivedAt: Ms } => {
  const end = record.indexOf(10);
  const [receivedAt = '', format = ''] = Buffer.from(record.subarray(0, end)).toString().split(' ');
  return { request: { format, body: record.subarray(end + 1) }, receivedAt: Number(receivedAt) };
};

/** Reads the spans of a request again. */
export type ReadSpans = (
  request: SpanRequest,
  receivedAt: Ms,
) => Promise<{ readonly spans: readonly Span[] }>;

/**
 * Opens a table with the spans in its journal, which may not exist yet.
 * @param onDamage called with the file and what was left out
 */
export const openTable = async (
  path: string,
  number: number,
  read: ReadSpans,
  onDamage: (file: string, what: string) => void,
): Promise<SpanTable> => {
  const spans: Span[] = [];
  let bytes = 0;
  let writing: Promise<unknown> = Promise.resolve();
  const add = (more: readonly Span[]): void => {
    for (const span of more) {
      spans.push(span);
      bytes += spanBytes(span);
    }
  };
  const replay = async (record: Uint8Array): Promise<void> => {
    const { request, receivedAt } = fromRecord(record);
    add((await read(request, receivedAt)).spans);
  };
  const journal = await openJournal(path, replay, onDamage);
  return {
    number,
    spans,
    get bytes() {
      return bytes;
    },
    append: (more, request, receivedAt) => {
      const written = journal.append(toRecord(request, receivedAt)).then(() => add(more));
      writing = Promise.allSettled([writing, written]);
      return written;
    },
    settle: async () => void (await writing),
    close: () => journal.close(),
    remove: async () => {
      await journal.close();
      await rm(path, { force: true });
    },
  };
};
