import { crc32, zstdDecompressSync } from 'node:zlib';

import { Reader } from '#lib/metrics/tsdb/byte-stream.ts';
import { attributeOf } from '#lib/model/attributes.ts';
import type { AttributeValue } from '#lib/model/attributes.ts';

import { readNumbers, Values } from './columns.ts';
import { shortTraceId, SPAN_KINDS } from './span.ts';
import type { Span, SpanEvent, SpanLink, SpanSource, ZipkinParts } from './span.ts';
import type { SpanOutline } from './span-outline.ts';
import { isAttribute } from './trace-search.ts';
import type { NodeOf, TraceQuery } from './trace-search.ts';

/** At the start of each block. */
export const MAGIC = 0x314b4253; // SBK1
/** The magic number, the sizes of head and columns, and the checksum of the head. */
export const PREFIX_BYTES = 16;
export const SPAN_STATUSES = ['unset', 'ok', 'error'] as const;
/** Added to the kind of a span that failed. */
export const FAILED = 32;
export const attributeColumn = (key: string): string => `.${key}`;
const hasAttribute = (column: string): boolean => column.startsWith('.');

/** What is known of a block without its columns. */
export interface BlockHead {
  /** The journal that had its spans. */
  readonly journal: number;
  /** Whether that journal has no spans in later blocks. */
  readonly isLast: boolean;
  readonly spans: number;
  readonly traces: number;
  readonly errors: number;
  /** When its first and its last span began. */
  readonly fromUs: number;
  readonly toUs: number;
  readonly maxNs: number;
  /** Which optional columns a span may have, in the order of its attributes. */
  readonly shapes: readonly (readonly string[])[];
  /** The sizes of what was compressed together: compressed, and as it was. */
  readonly frames: readonly (readonly [compressed: number, size: number])[];
  readonly columns: readonly (readonly [name: string, frame: number, from: number, size: number])[];
}

/** Reads a part of a block's file. */
export type ReadBytes = (from: number, size: number) => Uint8Array;

const TEXT = new TextDecoder();

/** The spans of a trace: neighbouring rows with the same id. */
interface Run {
  readonly from: number;
  readonly to: number;
  readonly traceId: string;
}

/** An optional column, and how many values each shape has in it. */
interface OptionalColumn {
  readonly values: Values;
  readonly perShape: readonly number[];
}

/** A block of spans. Its columns are read when they are needed. */
export class Block {
  readonly head: BlockHead;
  /** In bytes. */
  readonly size: number;
  readonly #read: ReadBytes;
  readonly #frames = new Map<number, Uint8Array>();
  readonly #numbers = new Map<string, Float64Array>();
  readonly #values = new Map<string, Values>();
  readonly #optional = new Map<string, OptionalColumn | null>();
  /** How many spans each shape has. */
  #ofShapes: Uint32Array | null = null;
  /** How many of them come before a row. */
  #counted = { row: Number.POSITIVE_INFINITY, shapes: new Uint32Array() };
  #starts: Float64Array | null = null;
  #runs: readonly Run[] | null = null;

  /** @throws Error if the head is damaged; reading a damaged column throws, too */
  constructor(read: ReadBytes) {
    const prefix = Buffer.from(read(0, PREFIX_BYTES));
    if (prefix.length < PREFIX_BYTES || prefix.readUInt32LE(0) !== MAGIC)
      throw new Error('no block of spans begins here');
    const head = read(PREFIX_BYTES, prefix.readUInt32LE(4));
    if (crc32(head) !== prefix.readUInt32LE(12))
      throw new Error('the checksum of a block of spans does not fit');
    this.size = PREFIX_BYTES + head.length + prefix.readUInt32LE(8);
    this.head = JSON.parse(TEXT.decode(zstdDecompressSync(head))) as BlockHead; // as the checksum shows
    this.#read = (from, size) => read(PREFIX_BYTES + head.length + from, size);
  }

  /** Reads all columns. @throws Error if one is damaged */
  verify(): void {
    for (const [i, [, size]] of this.head.frames.entries())
      if (this.#frame(i).length !== size) throw new Error('a block of spans is incomplete');
  }

  #frame(wanted: number): Uint8Array {
    const known = this.#frames.get(wanted);
    if (known !== undefined) return known;
    const { frames } = this.head;
    const from = frames.slice(0, wanted).reduce((sum, [compressed]) => sum + compressed, 0);
    const [compressed, size] = frames[wanted] ?? [0, 0];
    const frame = zstdDecompressSync(this.#read(from, compressed), { chunkSize: Math.max(64, size) });
    this.#frames.set(wanted, frame);
    return frame;
  }
  #column(name: string): Uint8Array | null {
    const column = this.head.columns.find(([known]) => known === name);
    if (column === undefined) return null;
    const [, frame, from, size] = column;
    return this.#frame(frame).subarray(from, from + size);
  }
  #numbersOf(name: string, count = this.head.spans): Float64Array {
    const known = this.#numbers.get(name);
    if (known !== undefined) return known;
    const numbers = readNumbers(new Reader(this.#column(name) ?? new Uint8Array(1)), count);
    this.#numbers.set(name, numbers);
    return numbers;
  }
  #valuesOf(name: string): Values {
    const known = this.#values.get(name);
    if (known !== undefined) return known;
    const values = new Values(this.#column(name) ?? new Uint8Array(4), this.head.spans);
    this.#values.set(name, values);
    return values;
  }

  /** The traces in the order of their rows. */
  #traces(): readonly Run[] {
    if (this.#runs !== null) return this.#runs;
    const sizes = this.#numbersOf('trace size', 2 * this.head.traces);
    const ids = hexOf(this.#column('trace id') ?? new Uint8Array());
    let [row, digit] = [0, 0];
    this.#runs = Array.from({ length: this.head.traces }, (_, i) => {
      const [from, at] = [row, digit];
      digit += 2 * (sizes[2 * i] ?? 0);
      row += sizes[2 * i + 1] ?? 0;
      return { from, to: row, traceId: ids.slice(at, digit) };
    });
    return this.#runs;
  }
  /** When each span began, in microseconds; NaN if that is unknown. */
  #startsUs(): Float64Array {
    if (this.#starts !== null) return this.#starts;
    const starts = this.#numbersOf('start').slice();
    for (const { from, to } of this.#traces()) {
      let last = this.head.fromUs;
      for (let row = from; row < to; row += 1) {
        const step = starts[row] ?? 0;
        if (step > 0) last += step - 1;
        starts[row] = step > 0 ? last : Number.NaN;
      }
    }
    this.#starts = starts;
    return starts;
  }
  #durationNs(row: number): number | null {
    const code = this.#numbersOf('duration')[row] ?? 0;
    if (code === 0) return null;
    const us = code % 2 === 1 ? (code - 1) / 2 : -code / 2;
    return us * 1000 + ((this.#numbersOf('nanoseconds')[row] ?? 0) % 1000);
  }
  /** @returns null if no span has it */
  #optionalColumn(name: string): OptionalColumn | null {
    const known = this.#optional.get(name);
    if (known !== undefined) return known;
    const bytes = this.#column(name);
    const found = bytes === null ? null : this.#place(name, bytes);
    this.#optional.set(name, found);
    return found;
  }
  #place(name: string, bytes: Uint8Array): OptionalColumn {
    const perShape = this.head.shapes.map((columns) => columns.filter((one) => one === name).length);
    this.#ofShapes ??= this.#shapesBefore(this.head.spans).slice();
    const ofShapes = this.#ofShapes;
    const count = perShape.reduce((sum, each, shape) => sum + each * (ofShapes[shape] ?? 0), 0);
    return { values: new Values(bytes, count), perShape };
  }
  /** How many spans of each shape come before a row. */
  #shapesBefore(row: number): Uint32Array {
    const shapes = this.#numbersOf('shape');
    if (row < this.#counted.row) this.#counted = { row: 0, shapes: new Uint32Array(this.head.shapes.length) };
    const { shapes: counts } = this.#counted;
    for (let at = this.#counted.row; at < row; at += 1) {
      const shape = shapes[at] ?? 0;
      counts[shape] = (counts[shape] ?? 0) + 1;
    }
    this.#counted.row = row;
    return counts;
  }
  /** Where the last value of a row is in an optional column; -1 without one. */
  #placeOf({ perShape }: OptionalColumn, row: number): number {
    const here = perShape[this.#numbersOf('shape')[row] ?? 0] ?? 0;
    if (here === 0) return -1;
    const before = this.#shapesBefore(row);
    let place = here - 1;
    for (let shape = 0; shape < perShape.length; shape += 1)
      place += (perShape[shape] ?? 0) * (before[shape] ?? 0);
    return place;
  }
  /** The same for all rows. */
  #placesOf({ perShape }: OptionalColumn): Int32Array {
    const shapes = this.#numbersOf('shape');
    const places = new Int32Array(shapes.length);
    let count = 0;
    for (let row = 0; row < shapes.length; row += 1) {
      const here = perShape[shapes[row] ?? 0] ?? 0;
      count += here;
      places[row] = here === 0 ? -1 : count - 1;
    }
    return places;
  }
  /** What a span has in an optional column; undefined without any. */
  #part(name: string, row: number): unknown {
    const column = this.#optionalColumn(name);
    const place = column === null ? -1 : this.#placeOf(column, row);
    return place < 0 ? undefined : column?.values.at(place);
  }
  #spanId(row: number): string {
    const ids = this.#column('span id') ?? new Uint8Array();
    return hexOf(ids.subarray(8 * row, 8 * row + 8));
  }

  /** The rows of a trace. */
  rowsOf(traceId: string): number[] {
    const id = shortTraceId(traceId);
    return this.#traces().flatMap((run) =>
      run.traceId.endsWith(id) ? Array.from({ length: run.to - run.from }, (_, i) => run.from + i) : [],
    );
  }

  /** The values of an attribute. */
  valuesOf(key: string): Iterable<string> {
    return this.#optionalColumn(attributeColumn(key))?.values.texts() ?? [];
  }

  /** The rows that meet all conditions of a query. */
  find(query: TraceQuery, nodeOf: NodeOf): number[] {
    const sources = this.#valuesOf('source');
    const bySource = (test: (source: SpanSource) => boolean): boolean[] =>
      Array.from({ length: sources.different }, (_, i) => test(sources.value(i) as SpanSource));
    const isWanted = bySource(({ service }) => query.service === undefined || service === query.service);
    if (!isWanted.includes(true)) return [];
    const names = this.#valuesOf('name');
    const name = query.name === undefined ? null : (names.find(query.name)[0] ?? -1);
    if (name === -1) return [];
    const attributes = (query.attributes ?? []).map(([key, value]) => {
      const column = this.#optionalColumn(attributeColumn(key));
      const found = value === null ? null : new Set(column?.values.find(value));
      const ofSource = bySource(({ resource }) => isAttribute(attributeOf(resource, key), value));
      const places = column === null ? null : this.#placesOf(column);
      return { column, places, found, ofSource };
    });
    if (
      attributes.some(
        ({ column, found, ofSource }) => !ofSource.includes(true) && (column === null || found?.size === 0),
      )
    )
      return [];
    const [fromUs, toUs] = [query.from * 1000, query.to * 1000];
    const { minDurationNs = 0, maxDurationNs = Number.POSITIVE_INFINITY } = query;
    const starts = this.#startsUs();
    const kinds = this.#numbersOf('kind');
    const rows: number[] = [];
    for (let row = 0; row < starts.length; row += 1) {
      const start = starts[row] ?? Number.NaN;
      const source = sources.rows[row] ?? 0;
      if (!(start >= fromUs && start < toUs) || isWanted[source] !== true) continue;
      if (name !== null && names.rows[row] !== name) continue;
      if (query.isFailed !== undefined && (kinds[row] ?? 0) >= FAILED !== query.isFailed) continue;
      const duration = this.#durationNs(row) ?? 0;
      if (duration < minDurationNs || duration > maxDurationNs) continue;
      const hasAll = attributes.every(({ column, places, found, ofSource }) => {
        const place = places?.[row] ?? -1;
        if (place < 0) return ofSource[source] === true;
        return found === null || found.has(column?.values.rows[place] ?? -1);
      });
      if (hasAll) rows.push(row);
    }
    return query.node === undefined
      ? rows
      : this.outlines(rows).flatMap((span, i) => (nodeOf(span) === query.node ? (rows[i] ?? 0) : []));
  }

  /** @param rows in ascending order */
  outlines(rows: readonly number[]): SpanOutline[] {
    const [sources, names] = [this.#valuesOf('source'), this.#valuesOf('name')];
    const kinds = this.#numbersOf('kind');
    const parents = this.#numbersOf('parent');
    const starts = this.#startsUs();
    const nanoseconds = this.#numbersOf('nanoseconds');
    return this.#withTrace(rows, (row, traceId) => {
      const us = starts[row] ?? Number.NaN;
      const kind = kinds[row] ?? 0;
      return {
        traceId,
        hasParent: (parents[row] ?? 0) > 0,
        name: names.at(row) as string,
        kind: SPAN_KINDS[kind % 8] ?? 'unspecified',
        start: Number.isNaN(us) ? null : { us, ns: Math.floor((nanoseconds[row] ?? 0) / 1000) },
        durationNs: this.#durationNs(row),
        source: sources.at(row) as SpanSource,
        zipkin: (this.#part('zipkin', row) ?? null) as ZipkinParts | null,
        isFailed: kind >= FAILED,
      };
    });
  }
  #withTrace<T>(rows: readonly number[], read: (row: number, traceId: string) => T): T[] {
    const runs = this.#traces();
    let run = 0;
    return rows.map((row) => {
      while ((runs[run]?.to ?? Number.POSITIVE_INFINITY) <= row) run += 1;
      return read(row, runs[run]?.traceId ?? '');
    });
  }

  /** @param rows in ascending order */
  spans(rows: readonly number[]): Span[] {
    const [kinds, flags, parents] = [
      this.#numbersOf('kind'),
      this.#numbersOf('flags'),
      this.#numbersOf('parent'),
    ];
    const otherParents = this.#column('parent id') ?? new Uint8Array();
    /** Parents in other blocks, among the first rows. */
    let [before, counted] = [0, 0];
    const parentOf = (row: number): string | null => {
      const distance = parents[row] ?? 0;
      if (distance === 0) return null;
      if (distance === 1) {
        for (; counted < row; counted += 1) if (parents[counted] === 1) before += 1;
        return hexOf(otherParents.subarray(8 * before, 8 * before + 8));
      }
      return this.#spanId(distance % 2 === 1 ? row - (distance - 1) / 2 : row + (distance - 2) / 2);
    };
    return this.outlines(rows).map(({ isFailed: _failed, hasParent: _parent, ...outline }, i) => {
      const row = rows[i] ?? 0;
      const startUs = outline.start?.us ?? 0;
      return {
        ...outline,
        id: this.#spanId(row),
        parentId: parentOf(row),
        status: SPAN_STATUSES[Math.floor((kinds[row] ?? 0) / 8) % 4] ?? 'unset',
        statusMessage: (this.#part('status message', row) ?? '') as string,
        attributes: this.#attributesOf(row),
        events: ((this.#part('events', row) ?? []) as SpanEvent[]).map((event) => ({
          ...event,
          at: { us: event.at.us + startUs, ns: event.at.ns },
        })),
        links: (this.#part('links', row) ?? []) as SpanLink[],
        traceState: (this.#part('trace state', row) ?? '') as string,
        flags: flags[row] ?? 0,
        dropped: (this.#part('dropped', row) ?? NOTHING_DROPPED) as Span['dropped'],
      };
    });
  }
  #attributesOf(row: number): (readonly [string, AttributeValue])[] {
    const columns = (this.head.shapes[this.#numbersOf('shape')[row] ?? 0] ?? []).filter(hasAttribute);
    return columns.map((column, i) => {
      const found = this.#optionalColumn(column);
      const later =
        columns.indexOf(column, i + 1) < 0 ? 0 : columns.slice(i + 1).filter((one) => one === column).length;
      return [column.slice(1), found?.values.at(this.#placeOf(found, row) - later) as AttributeValue];
    });
  }
}

const NOTHING_DROPPED: Span['dropped'] = { attributes: 0, events: 0, links: 0 };

const hexOf = (bytes: Uint8Array): string =>
  Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString('hex');
