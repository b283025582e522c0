import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';

import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { inOne } from './block-file.ts';
import { importedFile, importedId } from './imported-block.ts';
import type { ImportedBlock } from './imported-block.ts';
import { mergeImported } from './merging.ts';
import { keepIndexCopy } from './opening.ts';
import { listedFiles } from './rows.ts';
import { addEnded, reserveNumbers } from './series.ts';

type Queue = (work: () => Promise<void>) => Promise<void>;

/** What imports share with the writer of sealed blocks. */
interface Shared {
  readonly folder: string;
  readonly head: DatabaseSync;
  readonly alone: (file: string, work: () => Promise<void>) => Promise<void>;
  readonly inTurn: Queue;
  readonly rearrange: Queue;
  readonly writeBlock: (id: number, file: string, block: ImportedBlock) => Promise<number>;
  readonly sizeOf: (file: string) => number;
}

/** A merge holds a page of each block in memory. */
const BLOCKS_PER_MERGE = 256;

/** The part of `SampleWriter` that stores imported blocks. */
export const createImportWriter = ({
  folder,
  head,
  alone,
  inTurn,
  rearrange,
  writeBlock,
  sizeOf,
}: Shared) => {
  const assertRoom = (maxBytes: number | null): void => {
    if (maxBytes === null) return;
    const files = ['head.db', ...listedFiles(head)];
    if (files.reduce((sum, file) => sum + sizeOf(path.join(folder, file)), 0) > maxBytes)
      throw refusal(
        'too-large',
        `the samples take more than the ${Math.round(maxBytes)} bytes that Quorate keeps, so it deletes the oldest; raise storage.retention.size or percentage`,
      );
  };
  return {
    addImported: async (block: ImportedBlock, maxBytes: number | null, now: Ms): Promise<void> => {
      assertRoom(maxBytes);
      const { minMs, maxMs } = block;
      const [id, file] = [importedId(block), importedFile(minMs)];
      await alone(file, async () => {
        if (head.prepare('SELECT 1 FROM block WHERE id = ?').get(id) !== undefined) return;
        // First, so that no other series gets the samples of a block that a crash has left unregistered.
        inOne(head, () => reserveNumbers(head, { ref: block.number + 1, clock: 0 }));
        const bytes = await writeBlock(id, file, block);
        inOne(head, () => {
          addEnded(head, block.series, maxMs);
          head
            .prepare('INSERT INTO block VALUES (?, ?, 1, 0, ?, ?, ?, ?, 1)')
            .run(id, file, minMs, maxMs, block.samples, bytes);
        });
      });
      await rearrange(() => mergeImported(folder, head, inTurn, { at: minMs, now, least: BLOCKS_PER_MERGE }));
    },
    mergeImported: async (at: Ms, maxBytes: number | null, now: Ms): Promise<void> => {
      await rearrange(() => mergeImported(folder, head, inTurn, { at, now, least: 1 }));
      keepIndexCopy(folder, head);
      assertRoom(maxBytes);
    },
  };
};
