import { open, readFile, rename, rm } from 'node:fs/promises';
import { crc32, zstdDecompressSync } from 'node:zlib';

import { messageOf } from '#lib/model/message-of.ts';
import type { OpenFiles } from '#lib/runtime/open-files.ts';
import { writeWhole } from '#lib/storage/write-whole.ts';

import { Block, MAGIC } from '../block.ts';
import { writeBlock } from '../block-writer.ts';
import type { WrittenBlock } from '../block-writer.ts';
import { compressed } from '../columns.ts';
import { findInPage, pageBytes } from '../key-filter.ts';
import type { KeyHash } from '../key-filter.ts';
import { OperationCells } from '../minute-cells.ts';
import { SegmentIndex } from '../segment-index.ts';
import type { BlockSummary } from '../segment-index.ts';

/** Up to 32 blocks in a file. When it is full, another file with its index is written beside it. */
export interface Segment {
  readonly path: string;
  readonly blocks: readonly BlockSummary[];
  /** How many bytes each column takes, and the index. */
  readonly columns: ReadonlyMap<string, number>;
  /** The blocks that may have a trace or a value, as the bits of a number. */
  withTrace(hash: KeyHash): number;
  withValue(hash: KeyHash): number;
  /** The counts for heat maps. */
  cells(): OperationCells;
}

const MAGIC_BYTES = Buffer.from(Uint32Array.of(MAGIC).buffer); // little-endian, as it is written

/** The file with the index of a segment. */
export const indexOf = (path: string): string => `${path}.index`;

interface IndexHead {
  readonly blocks: readonly BlockSummary[];
  readonly columns: readonly (readonly [string, number])[];
  /** The sizes of the parts that follow. */
  readonly cells: number;
  readonly tracePages: number;
  readonly valuePages: number;
  /** Of those parts. Earlier files have none. */
  readonly crc?: number;
}

/** @throws Error if the block is damaged */
export const openBlock = (files: OpenFiles, { path }: Segment, block: BlockSummary): Block =>
  new Block((from, size) => files.read(path, block.from + from, size));

/** Reads all blocks of a segment. @param turn lets other work run @throws Error if one is damaged */
export const verifyBlocks = async (
  files: OpenFiles,
  segment: Segment,
  turn: () => Promise<void>,
): Promise<void> => {
  for (const block of segment.blocks) {
    openBlock(files, segment, block).verify();
    await turn();
  }
};

/**
 * Reads the index of a full segment.
 * @param isVerified reads all of it now. Otherwise, damage in its filters goes unnoticed
 * @throws Error if there is none, or if it is damaged
 */
export const openSegment = (files: OpenFiles, path: string, isVerified = false): Segment => {
  const file = indexOf(path);
  const prefix = Buffer.from(files.read(file, 0, 8));
  const text = files.read(file, 8, prefix.readUInt32LE(0));
  if (crc32(text) !== prefix.readUInt32LE(4)) throw new Error(`the checksum of ${file} does not fit`);
  const head = JSON.parse(zstdDecompressSync(text).toString()) as IndexHead; // as the checksum shows
  const size = pageBytes(head.blocks.length);
  const cellsAt = 8 + text.length;
  const tracesAt = cellsAt + head.cells;
  const valuesAt = tracesAt + head.tracePages * size;
  const parts = (): Uint8Array => files.read(file, cellsAt, valuesAt + head.valuePages * size - cellsAt);
  if (isVerified && head.crc !== undefined && crc32(parts()) !== head.crc)
    throw new Error('its checksum does not fit');
  const find = (from: number, pages: number, hash: KeyHash): number =>
    findInPage(hash, files.read(file, from + (hash.page % pages) * size, size));
  return {
    path,
    blocks: head.blocks,
    columns: new Map(head.columns),
    withTrace: (hash) => find(tracesAt, head.tracePages, hash),
    withValue: (hash) => find(valuesAt, head.valuePages, hash),
    cells: () => new OperationCells(files.read(file, cellsAt, head.cells)),
  };
};

export interface GrowingSegment extends Segment {
  /** Resolves when the blocks are on disk. They can't be read before `add`. */
  write(blocks: readonly WrittenBlock[]): Promise<void>;
  add(blocks: readonly WrittenBlock[]): void;
  /** Writes the index, so that `openSegment` can read the segment. */
  finish(): Promise<void>;
}

const growing = (path: string, index: SegmentIndex): GrowingSegment => ({
  path,
  blocks: index.blocks,
  columns: index.columns,
  withTrace: (hash) => index.traces?.find(hash) ?? 0,
  withValue: (hash) => index.values?.find(hash) ?? 0,
  cells: () => new OperationCells(index.cells.bytes()),
  write: async (blocks) => {
    const end = endOf(index.blocks);
    const file = await open(path, end === 0 ? 'w' : 'r+', 0o600);
    try {
      await file.truncate(end); // an earlier attempt may have failed halfway
      await writeWhole(
        file,
        blocks.map(({ bytes }) => bytes),
        end,
      );
      await file.datasync();
    } finally {
      await file.close();
    }
  },
  add: (blocks) => {
    for (const block of blocks) index.add(block, { from: endOf(index.blocks), size: block.bytes.length });
  },
  finish: async () => {
    const [traces, values] = [index.traces, index.values];
    if (traces === null || values === null) return;
    const count = index.blocks.length;
    const parts = [index.cells.bytes(), traces.bytes(count), values.bytes(count)];
    const size = parts.reduce((sum, part) => sum + part.length, 0);
    const head: IndexHead = {
      blocks: index.blocks,
      columns: [...index.columns, ['index', size]],
      cells: parts[0]?.length ?? 0,
      tracePages: traces.pages,
      valuePages: values.pages,
      crc: crc32(Buffer.concat(parts)),
    };
    const text = compressed(JSON.stringify(head));
    const prefix = Buffer.alloc(8);
    prefix.writeUInt32LE(text.length, 0);
    prefix.writeUInt32LE(crc32(text), 4);
    const unfinished = `${indexOf(path)}.new`;
    const file = await open(unfinished, 'w', 0o600);
    try {
      await writeWhole(file, [prefix, text, ...parts]);
      await file.datasync();
    } finally {
      await file.close();
    }
    await rename(unfinished, indexOf(path));
  },
});

const endOf = (blocks: readonly BlockSummary[]): number => {
  const last = blocks.at(-1);
  return last === undefined ? 0 : last.from + last.size;
};

export const createSegment = (path: string): GrowingSegment => growing(path, new SegmentIndex());

/** Writes the index of a segment if the disk has room for it. Without one, the next start takes longer. */
export const finishSegment = (segment: GrowingSegment): Promise<void> =>
  segment
    .finish()
    .catch((cause: unknown) => console.error(`quorate: ${segment.path} has no index: ${messageOf(cause)}`));

/**
 * Reads all blocks of a segment without an index, as after a crash. What was written last is left out if its journal wasn't
 * written completely: that still has it.
 * @param turn lets other work run
 * @param onDamage called for each part that can't be read
 */
export const recoverSegment = async (
  path: string,
  turn: () => Promise<void>,
  onDamage: (from: number, cause: unknown) => void,
): Promise<GrowingSegment> => {
  const bytes = await readFile(path);
  const index = new SegmentIndex();
  let unfinished: { readonly block: WrittenBlock; readonly from: number; readonly size: number }[] = [];
  for (let from = 0; from >= 0 && from < bytes.length;) {
    try {
      const found = new Block((at, size) => bytes.subarray(from + at, from + at + size));
      const { journal, isLast, spans } = found.head;
      const rows = Array.from({ length: spans }, (_, row) => row);
      unfinished.push({ block: writeBlock(found.spans(rows), journal, isLast), from, size: found.size });
      if (isLast) {
        for (const { block, ...place } of unfinished) index.add(block, place);
        unfinished = [];
      }
      from += found.size;
    } catch (cause) {
      onDamage(from, cause);
      from = bytes.indexOf(MAGIC_BYTES, from + 1);
    }
    await turn();
  }
  return growing(path, index);
};

/** Deletes a segment. */
export const removeSegment = async (files: OpenFiles, { path }: Segment): Promise<void> => {
  for (const file of [indexOf(path), path]) {
    files.close(file);
    await rm(file, { force: true });
  }
};
