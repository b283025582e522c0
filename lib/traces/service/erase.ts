import { existsSync } from 'node:fs';
import { readdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';
import { orIfMissing } from '#lib/runtime/file-errors.ts';
import { OpenFiles } from '#lib/runtime/open-files.ts';
import { JOURNAL } from '#lib/storage/contents.ts';
import { eraseRecords } from '#lib/storage/journal-file.ts';

import { writeBlock } from '../block-writer.ts';
import type { WrittenBlock } from '../block-writer.ts';
import type { BlockSummary } from '../segment-index.ts';
import type { Span } from '../span.ts';
import { readSpans } from './receive.ts';
import { createSegment, indexOf, openBlock, openSegment, recoverSegment, removeSegment } from './segment.ts';
import { fromRecord } from './span-table.ts';

interface ErasedSpans {
  /** Whether there may be any in a range. Other segments aren't read. */
  readonly overlaps: (from: Ms, to: Ms) => boolean;
  readonly includes: (span: Span) => boolean;
}

const eraseFromSegment = async (
  file: string,
  files: OpenFiles,
  { overlaps, includes }: ErasedSpans,
): Promise<void> => {
  const segment = existsSync(indexOf(file))
    ? openSegment(files, file)
    : await recoverSegment(file, turn, (_from, cause) => {
        throw cause;
      });
  if (!segment.blocks.some(({ fromUs, toUs }) => overlaps(fromUs / 1000, toUs / 1000))) return;
  const spansOf = (block: BlockSummary): readonly Span[] =>
    openBlock(files, segment, block).spans(Array.from({ length: block.spans }, (_, row) => row));
  const blocks: WrittenBlock[] = [];
  let erased = 0;
  for (const block of segment.blocks) {
    const kept = spansOf(block).filter((span) => !includes(span));
    erased += block.spans - kept.length;
    if (kept.length > 0) blocks.push(writeBlock(kept, block.journal, true));
    await turn();
  }
  if (erased === 0) return;
  if (blocks.length === 0) return removeSegment(files, segment);
  const next = createSegment(`${file}.tmp`);
  await next.write(blocks);
  next.add(blocks);
  await next.finish();
  await rm(indexOf(file), { force: true }); // first: a missing index is rebuilt after a crash, a wrong one isn't
  await rename(next.path, file);
  await rename(indexOf(next.path), indexOf(file));
};

/**
 * Removes spans from the folder of a store that isn't open. A request in a journal stays if it has others, too.
 * @throws Error if a file is damaged; that file is left as it is
 */
export const eraseSpans = async (folder: string, erased: ErasedSpans): Promise<void> => {
  const files = new OpenFiles(2);
  for (const name of await readdir(folder).catch(orIfMissing([]))) {
    const file = path.join(folder, name);
    if (JOURNAL.test(name))
      await eraseRecords(file, async (record) => {
        const { request, receivedAt } = fromRecord(record);
        return (await readSpans(request, receivedAt)).spans.every(erased.includes);
      });
    else if (/^\d+\.spans$/.test(name))
      await eraseFromSegment(file, files, erased).finally(() => {
        files.close(file);
        files.close(indexOf(file));
      });
  }
};
