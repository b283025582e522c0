import { BinaryReader, BinaryWriter } from '@bufbuild/protobuf/wire';

import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import { decodeWriteRequest } from '#lib/metrics/remote-write/write-request.ts';
import { crc32c } from '#lib/model/crc32c.ts';
import { compareLabels } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { chunksOf } from './chunks.ts';
import type { Chunk } from './chunks.ts';
import { CHUNKED_RESPONSE, READ_REQUEST } from './schemas.ts';

/** What a server is asked for: the samples in `[from, to]` of the series that match. */
export interface ReadQuery {
  readonly matchers: readonly Matcher[];
  readonly from: Ms;
  readonly to: Ms;
}

/** Samples, or the chunks of Prometheus's own storage. */
type ResponseType = 'samples' | 'chunks';

export interface ReadRequest {
  readonly queries: readonly ReadQuery[];
  /** The first known type that the client accepts; null: it accepts none of them. */
  readonly responseType: ResponseType | null;
}

export interface ReadResponse {
  readonly type: ResponseType;
  readonly body: Uint8Array;
}

const OPS: readonly Matcher['op'][] = ['=', '!=', '=~', '!~'];
/** By number. */
const RESPONSE_TYPES: readonly ResponseType[] = ['samples', 'chunks'];
const SAMPLES = 0;
const BYTES = 2;

const opOf = (type: number): Matcher['op'] => {
  const op = OPS[type];
  if (op === undefined) throw new RangeError(`there is no matcher type ${type}`);
  return op;
};

/**
 * Decodes the body of a remote-read request, uncompressed (Prometheus documentation, "Remote Read API").
 * @throws Error if it is malformed
 */
export const decodeReadRequest = (body: Uint8Array): ReadRequest => {
  const { queries: asked = [], acceptedTypes: accepted = [] } = READ_REQUEST.decode(body);
  const queries = asked.map(({ matchers = [], from = 0n, to = 0n }) => ({
    matchers: matchers.map(({ type = 0, name = '', value = '' }) => ({ name, op: opOf(type), value })),
    from: Number(from),
    to: Number(to),
  }));
  const responseType =
    accepted.length === 0 ? 'samples' : (accepted.flatMap((type) => RESPONSE_TYPES[type] ?? [])[0] ?? null);
  return { queries, responseType };
};

export const encodeReadRequest = (queries: readonly ReadQuery[]): Uint8Array =>
  READ_REQUEST.encode({
    queries: queries.map(({ matchers, from, to }) => ({
      from: BigInt(Math.floor(from)),
      to: BigInt(Math.ceil(to)),
      matchers: matchers.map(({ op, name, value }) => ({ type: OPS.indexOf(op), name, value })),
    })),
    acceptedTypes: [SAMPLES],
  });

/** @returns counts bytes, and throws an Error with code `bad-request` if they are more than `maxBytes` */
const limited = (maxBytes: number): ((more: number) => void) => {
  let bytes = 0;
  return (more) => {
    bytes += more;
    if (bytes <= maxBytes) return;
    const text = `the response is larger than ${maxBytes} bytes; ask for fewer series or less time`;
    throw Object.assign(new Error(text), { code: 'bad-request' });
  };
};

/**
 * Encodes the series of each query as they are read.
 * @param results null instead of a series: other work may run
 * @throws Error with code `bad-request` if the response gets larger than `maxBytes`
 */
export function* encodeReadResponse(
  results: Iterable<Iterable<SeriesPoints | null>>,
  maxBytes: number,
): Task<Uint8Array> {
  const out = new BinaryWriter();
  const count = limited(maxBytes);
  for (const result of results) {
    out.tag(1, BYTES).fork();
    for (const series of result) {
      yield;
      if (series === null) continue;
      // The result of a query has the same fields as a remote-write request.
      const encoded = encodeWriteRequest([series], [], 1);
      count(encoded.length);
      out.raw(encoded);
    }
    out.join();
  }
  return out.finish();
}

const encodeChunkedSeries = (labels: Labels, chunks: readonly Chunk[], query: number): Uint8Array => {
  const series = {
    labels: Object.keys(labels)
      .sort()
      .map((name) => ({ name, value: labels[name] ?? '' })),
    chunks: chunks.map((chunk) => ({ ...chunk, from: BigInt(chunk.from), to: BigInt(chunk.to) })),
  };
  return CHUNKED_RESPONSE.encode({ series: [series], queryIndex: BigInt(query) });
};

/** Clients refuse larger frames. */
const FRAME_BYTES = 1024 * 1024;

/** Splits chunks so that each part fits into a frame. */
function* frames(chunks: readonly Chunk[]): Generator<readonly Chunk[]> {
  let part: Chunk[] = [];
  let bytes = 0;
  for (const chunk of chunks) {
    if (part.length > 0 && bytes + chunk.data.length > FRAME_BYTES / 2) {
      yield part;
      [part, bytes] = [[], 0];
    }
    part.push(chunk);
    bytes += chunk.data.length;
  }
  if (part.length > 0) yield part;
}

/**
 * Like `encodeReadResponse`, but as frames that clients decode one by one: length, checksum and message. The series of
 * each query are sorted, because clients merge them with those of other servers.
 */
export function* encodeChunkedResponse(
  results: Iterable<Iterable<SeriesPoints | null>>,
  maxBytes: number,
): Task<Uint8Array> {
  const out = new BinaryWriter();
  const count = limited(maxBytes);
  let query = 0;
  for (const result of results) {
    const all: { readonly labels: Labels; readonly chunks: readonly Chunk[] }[] = [];
    for (const series of result) {
      yield;
      if (series === null) continue;
      const chunks = chunksOf(series.samples);
      count(chunks.reduce((sum, { data }) => sum + data.length, 0));
      all.push({ labels: series.labels, chunks });
    }
    for (const { labels, chunks } of all.sort((a, b) => compareLabels(a.labels, b.labels))) {
      yield;
      for (const part of frames(chunks)) {
        const message = encodeChunkedSeries(labels, part, query);
        const checksum = Buffer.alloc(4);
        checksum.writeUInt32BE(crc32c(message));
        out.uint32(message.length).raw(checksum).raw(message);
      }
    }
    query += 1;
  }
  return out.finish();
}

/** @throws Error if the body is malformed */
export function* decodeReadResponse(body: Uint8Array): Task<(readonly SeriesPoints[])[]> {
  const reader = new BinaryReader(body);
  const results: (readonly SeriesPoints[])[] = [];
  while (reader.pos < reader.len) {
    const [field, type] = reader.tag();
    if (field === 1) results.push((yield* decodeWriteRequest(reader.bytes(), 1)).series);
    else reader.skip(type, field);
  }
  return results;
}
