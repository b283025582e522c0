import { readFileSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';

import { z } from 'zod';

import { HEAD_SCHEMA, headSchemaOf } from '#lib/metrics/storage/schema.ts';
import { FOLDER_FILE, FORMAT } from '#lib/storage/contents.ts';
import { NewerFormat } from '#lib/storage/sqlite/migration.ts';
import { openUntouched, withDatabase } from '#lib/storage/sqlite/reading.ts';
import { STATE_SCHEMA, stateSchemaOf } from '#lib/storage/state/schema.ts';

import { assertNotPrometheus } from './prometheus-folder.ts';

/** @returns 0 if it can't be read: the start deals with missing and damaged files */
const versionBy = (read: () => number): number => {
  try {
    return read();
  } catch {
    return 0;
  }
};

/** Checks the versions in a data folder, without writing anything. @throws NewerFormat, or Error if it is Prometheus's */
export const assertKnownFormat = (folder: string): void => {
  assertNotPrometheus(folder);
  const format = (): number =>
    z
      .object({ format: z.number() })
      .parse(JSON.parse(new TextDecoder().decode(readFileSync(path.join(folder, FOLDER_FILE))))).format;
  const schema = (name: string, read: (db: DatabaseSync) => number) => (): number =>
    withDatabase(openUntouched(path.join(folder, name)), read);
  for (const [what, read, known] of [
    ['format', format, FORMAT],
    ['state.db has schema', schema('state.db', stateSchemaOf), STATE_SCHEMA],
    ['head.db has schema', schema('head.db', headSchemaOf), HEAD_SCHEMA],
  ] as const) {
    const found = versionBy(read);
    if (found > known) throw new NewerFormat(what, found, known);
  }
};
