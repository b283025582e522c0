import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { isCorrupt } from '#lib/runtime/sqlite-errors.ts';
import { reportDamage, writeFailed } from '#lib/runtime/troubles.ts';
import { sizeOf, toVerify } from '#lib/storage/files.ts';
import { beforeMigration } from '#lib/storage/sqlite/migration.ts';
import { withDatabase } from '#lib/storage/sqlite/reading.ts';
import { removeDatabase, repair, replacementOf, setDatabaseAside } from '#lib/storage/sqlite/repair.ts';

import { putRefs } from './block-file.ts';
import { copyIndex, INDEX_COPY, restoreIndex } from './index-copy.ts';
import { blockFilesIn, blocksIn, registerBlocks } from './registering.ts';
import { listedFiles } from './rows.ts';
import { BLOCK_CHECKS, HEAD_CHECKS, HEAD_SCHEMA, headSchemaOf, prepare } from './schema.ts';

/** Each day leaves small files of thinned samples, which never change. Queries report damage in the older ones. */
const VERIFIED_FILES = 32;

/** Verifies a block file. If it is damaged, it is set aside, and its intact pages are kept. */
export const repairBlockFile = (file: string): void => {
  if (!repair(file, BLOCK_CHECKS, true) || !existsSync(file)) return;
  withDatabase(new DatabaseSync(file), (db) => {
    prepare(db, 'block');
    for (const { id, refs } of blocksIn(db, file, () => true)) putRefs(db, id, refs);
  });
};

const repairBlockFiles = (folder: string, head: DatabaseSync): void => {
  const at = (name: string): string => path.join(folder, name);
  const listed = [...listedFiles(head)].map(at);
  // A crash or a full disk leaves an empty file before its first block.
  const unlisted = blockFilesIn(folder)
    .map(at)
    .filter((file) => !listed.includes(file) && sizeOf(file) > 0);
  const interrupted = listed.filter((file) => existsSync(replacementOf(file)));
  for (const file of listed)
    if (!existsSync(file) && !interrupted.includes(file))
      reportDamage(
        file,
        'It is missing, and its samples with it. If you put it back, the next start reads it.',
      );
  for (const file of [...interrupted, ...toVerify(listed).slice(0, VERIFIED_FILES), ...unlisted])
    try {
      repairBlockFile(file);
    } catch {
      // It stays as it is, and queries report what they can't read.
    }
};

/**
 * Opens `head.db` for writing: creates or migrates it, restores what it has lost, and makes it list the blocks that
 * exist. A block file is deleted only if its samples are also elsewhere.
 */
export const openHead = (folder: string): DatabaseSync => {
  const file = path.join(folder, 'head.db');
  const head = new DatabaseSync(file, { timeout: 5000 });
  try {
    beforeMigration(head, file, headSchemaOf(head), HEAD_SCHEMA);
    prepare(head, 'head');
    repair(path.join(folder, INDEX_COPY), HEAD_CHECKS);
    restoreIndex(folder, head);
    repairBlockFiles(folder, head);
    const { duplicates, unusable } = registerBlocks(folder, head);
    for (const name of duplicates) removeDatabase(path.join(folder, name));
    for (const name of unusable) {
      const block = path.join(folder, name);
      reportDamage(
        block,
        `It doesn’t fit the other samples, and was set aside as ${setDatabaseAside(block)}.`,
      );
    }
    keepIndexCopy(folder, head);
    return head;
  } catch (cause) {
    head.close();
    throw cause;
  }
};

/** Updates the copy of the index. If the disk doesn't allow it, samples are still stored, and the next call catches up. */
export const keepIndexCopy = (folder: string, head: DatabaseSync): void => {
  const file = path.join(folder, INDEX_COPY);
  try {
    try {
      copyIndex(folder, head);
    } catch (cause) {
      if (!isCorrupt(cause) || !repair(file, HEAD_CHECKS, true)) throw cause;
      copyIndex(folder, head);
    }
  } catch (cause) {
    writeFailed(file, cause);
  }
};
