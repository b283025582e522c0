import type { DatabaseSync } from 'node:sqlite';

import { copyDatabaseTo } from './repair.ts';

/** A later release has written the data folder. */
export class NewerFormat extends Error {
  /** @param what such as `schema` */
  constructor(what: string, found: number, known: number) {
    super(
      `this data folder was written by a newer Quorate (${what} ${found}, this one knows ${known}); start that version or another folder`,
    );
  }
}

/**
 * Says that a database is about to be migrated, and keeps a copy with which the earlier release can be started again.
 * The migration itself must be one transaction, so that an interrupted one leaves the same file to copy.
 * @param from its schema; 0: it is new
 * @throws NewerFormat; or the error of a disk without room for the copy
 */
export const beforeMigration = (db: DatabaseSync, file: string, from: number, to: number): void => {
  if (from > to) throw new NewerFormat('schema', from, to);
  if (from === 0 || from === to) return;
  const copy = `${file}.schema-${from}`;
  copyDatabaseTo(db, copy);
  console.log(`quorate: migrating ${file} from schema ${from} to ${to}; the earlier file is kept as ${copy}`);
};
