import { closeSync, openSync, readSync } from 'node:fs';
import { open, rename } from 'node:fs/promises';
import { setImmediate } from 'node:timers/promises';
import { constants, crc32, zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { writeWhole } from '#lib/storage/write-whole.ts';

import { ChunkLines, encodeChunk } from '../chunk.ts';
import type { Head } from '../head.ts';
import { LEVELS } from '../level.ts';
import type { Shape } from '../shape.ts';
import { buildFilter, chunksWith, rowBytes } from '../token-filter.ts';

/** The size of the lines in a chunk. */
const CHUNK_BYTES = 256 * 1024;
const MAGIC = 0x51_4c_47_31; // "QLG1"
/** The place and size of the footer, and the mark of a complete file. */
const TRAILER_BYTES = 28;

const COMPRESSION = {
  params: { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 },
};
const compress = (bytes: Uint8Array): Buffer => zstdCompressSync(bytes, COMPRESSION);

/** The place of a compressed block in its file, and its size before compression. */
type Block = readonly [offset: number, size: number, bytes: number];

/** A chunk, as the footer of its file describes it. */
export interface ChunkInfo {
  /** Microseconds since 1970. */
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  readonly bytes: number;
  readonly streams: readonly number[];
  readonly columns: Block;
  readonly variables: Block;
  readonly values: Block;
}

interface Footer {
  readonly streams: readonly Labels[];
  readonly chunks: readonly ChunkInfo[];
  /** The wording of the lines, as a block of `StoredShape`. */
  readonly shapes: Block;
  /** Earlier files have no checksum of it. */
  readonly filter: { readonly offset: number; readonly size: number; readonly crc?: number };
}

type StoredShape = readonly [
  parts: readonly string[],
  level: number,
  keys: readonly string[],
  lines: number,
  from: number,
];

/** How often a wording occurs, and since when, in microseconds. */
export interface ShapeUse extends Shape {
  readonly lines: number;
  readonly from: number;
}

/** Splits lines into chunks. Those of a stream are together, because they are similar and often searched alone. */
const chunksOf = (head: Head): number[][] => {
  const { stream, us, ns, from, to } = head;
  const order = Array.from({ length: head.count }, (_, i) => i);
  order.sort(
    (a, b) =>
      (stream[a] ?? 0) - (stream[b] ?? 0) ||
      (us[a] ?? 0) - (us[b] ?? 0) ||
      (ns[a] ?? 0) - (ns[b] ?? 0) ||
      a - b,
  );
  const chunks: number[][] = [];
  let size = CHUNK_BYTES;
  for (const line of order) {
    if (size >= CHUNK_BYTES) {
      chunks.push([]);
      size = 0;
    }
    chunks.at(-1)?.push(line);
    size += (to[line] ?? 0) - (from[line] ?? 0);
  }
  return chunks;
};

const storedShapes = (head: Head): StoredShape[] => {
  const lines = new Float64Array(head.shapes.length);
  const from = new Float64Array(head.shapes.length).fill(Infinity);
  for (let i = 0; i < head.count; i += 1) {
    const shape = head.shape[i] ?? 0;
    lines[shape] = (lines[shape] ?? 0) + 1;
    from[shape] = Math.min(from[shape] ?? 0, head.us[i] ?? 0);
  }
  return head.shapes.map(({ id, parts, level, keys }) => [
    parts,
    LEVELS.indexOf(level),
    keys,
    lines[id] ?? 0,
    from[id] ?? 0,
  ]);
};

/** Writes the lines in memory to a file, which has its name only when it is complete and on disk. */
export const writeSegment = async (path: string, head: Head): Promise<void> => {
  const temporary = `${path}.tmp`;
  const file = await open(temporary, 'w', 0o600);
  let offset = 0;
  const write = async (bytes: Uint8Array): Promise<number> => {
    await writeWhole(file, [bytes]);
    offset += bytes.length;
    return offset - bytes.length;
  };
  const writeBlock = async (bytes: Uint8Array): Promise<Block> => {
    if (bytes.length === 0) return [0, 0, 0];
    const compressed = compress(bytes);
    return [await write(compressed), compressed.length, bytes.length];
  };
  try {
    const chunks: ChunkInfo[] = [];
    const words: ReadonlySet<number>[] = [];
    for (const lines of chunksOf(head)) {
      const chunk = encodeChunk(head, lines);
      let [from, to, bytes] = [Infinity, -Infinity, 0];
      for (const line of lines) {
        from = Math.min(from, head.us[line] ?? 0);
        to = Math.max(to, head.us[line] ?? 0);
        bytes += (head.to[line] ?? 0) - (head.from[line] ?? 0);
      }
      words.push(chunk.words);
      chunks.push({
        from,
        to,
        lines: lines.length,
        bytes,
        streams: [...new Set(lines.map((line) => head.stream[line] ?? 0))],
        columns: await writeBlock(chunk.columns),
        variables: await writeBlock(chunk.variables),
        values: await writeBlock(chunk.values),
      });
      await setImmediate(); // lets requests in between
    }
    const filter = buildFilter(words);
    const filterOffset = await write(filter.rows);
    const footer: Footer = {
      streams: head.streams,
      chunks,
      shapes: await writeBlock(Buffer.from(JSON.stringify(storedShapes(head)))),
      filter: { offset: filterOffset, size: filter.size, crc: crc32(filter.rows) },
    };
    const trailer = Buffer.alloc(TRAILER_BYTES);
    for (const [i, number] of (await writeBlock(Buffer.from(JSON.stringify(footer)))).entries())
      trailer.writeDoubleLE(number, 8 * i);
    trailer.writeUInt32LE(MAGIC, 24);
    await write(trailer);
    await file.datasync();
  } finally {
    await file.close();
  }
  await rename(temporary, path);
};

/** A file of chunks. */
export class Segment {
  readonly path: string;
  /** The size of the file. */
  readonly size: number;
  readonly streams: readonly Labels[];
  readonly chunks: readonly ChunkInfo[];
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  readonly bytes: number;
  /** The size of the index of words. */
  readonly filterBytes: number;
  readonly #footer: Footer;
  #isFilterDamaged = false;

  /** @throws Error if the file is incomplete or damaged */
  constructor(path: string, size: number) {
    this.path = path;
    this.size = size;
    const trailer = this.#read(size - TRAILER_BYTES, TRAILER_BYTES);
    if (size < TRAILER_BYTES || trailer.readUInt32LE(24) !== MAGIC) throw new Error('the file is incomplete');
    const bytes = this.#decompressed([
      trailer.readDoubleLE(0),
      trailer.readDoubleLE(8),
      trailer.readDoubleLE(16),
    ]);
    this.#footer = JSON.parse(bytes.toString()) as Footer; // written above, and protected by its checksum
    const { chunks, streams } = this.#footer;
    this.streams = streams;
    this.filterBytes = this.#footer.filter.size * rowBytes(chunks.length);
    this.chunks = chunks;
    this.from = chunks.reduce((least, { from }) => Math.min(least, from), Infinity);
    this.to = chunks.reduce((most, { to }) => Math.max(most, to), -Infinity);
    this.lines = chunks.reduce((sum, chunk) => sum + chunk.lines, 0);
    this.bytes = chunks.reduce((sum, chunk) => sum + chunk.bytes, 0);
  }

  #read(offset: number, size: number): Buffer {
    const file = openSync(this.path, 'r');
    try {
      const bytes = Buffer.allocUnsafe(Math.max(0, size));
      if (readSync(file, bytes, 0, size, Math.max(0, offset)) < size)
        throw new RangeError('the file is too short');
      return bytes;
    } finally {
      closeSync(file);
    }
  }

  #decompressed([offset, size, bytes]: Block): Buffer {
    if (size === 0) return Buffer.alloc(0);
    const compressed = this.#read(offset, size);
    try {
      // By default, the result is put together from many small pieces.
      return zstdDecompressSync(compressed, { chunkSize: Math.max(1024, bytes) });
    } catch (cause) {
      throw new RangeError(messageOf(cause));
    }
  }

  /** Reads the whole file. @throws RangeError if a part is damaged */
  async verify(signal: AbortSignal): Promise<void> {
    const { offset, crc } = this.#footer.filter;
    this.#isFilterDamaged = crc !== undefined && crc !== crc32(this.#read(offset, this.filterBytes));
    if (this.#isFilterDamaged) throw new RangeError('its index of words is damaged');
    this.#decompressed(this.#footer.shapes);
    for (const { columns, variables, values } of this.chunks) {
      for (const block of [columns, variables, values]) this.#decompressed(block);
      await setImmediate(undefined, { signal });
    }
  }

  /** The wording of the lines. */
  shapes(): readonly ShapeUse[] {
    const stored = JSON.parse(this.#decompressed(this.#footer.shapes).toString()) as StoredShape[]; // as above
    return stored.map(([parts, level, keys, lines, from], id) => ({
      id,
      parts,
      level: LEVELS[level] ?? 'unknown',
      keys,
      lines,
      from,
    }));
  }

  /** Whether each chunk can contain all words. */
  chunksWith(words: ReadonlySet<number>): (chunk: number) => boolean {
    if (words.size === 0 || this.#isFilterDamaged) return () => true;
    const { offset, size } = this.#footer.filter;
    const width = rowBytes(this.chunks.length);
    const file = openSync(this.path, 'r');
    try {
      const row = Buffer.alloc(width);
      const found = chunksWith(words, { size, chunks: this.chunks.length }, (place) => {
        readSync(file, row, 0, width, offset + place * width);
        return row;
      });
      return (chunk) => ((found[chunk >> 3] ?? 0) & (1 << (chunk & 7))) !== 0;
    } finally {
      closeSync(file);
    }
  }

  /** @throws RangeError if the chunk is damaged, which may only be noticed when its lines are used */
  read({ columns, variables, values }: ChunkInfo, shapes: readonly Shape[]): ChunkLines {
    return new ChunkLines(
      this.#decompressed(columns),
      { streams: this.streams, shapes },
      () => this.#decompressed(variables),
      () => this.#decompressed(values),
    );
  }
}
