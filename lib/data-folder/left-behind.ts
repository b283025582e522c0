import { existsSync } from 'node:fs';
import path from 'node:path';

import { z } from 'zod';

import { JSON_FILES, OBJECTS_FILE } from '#lib/storage/contents.ts';
import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';

const span = z.object({ since: z.number(), lastKey: z.string() });

/** The time of a data folder's first event and the key of its last; null: it has none that can be read. */
export const historyIn = (folder: string): z.output<typeof span> | null => {
  const query =
    'SELECT (SELECT min(at) FROM event) AS since, key AS lastKey FROM event ORDER BY id DESC LIMIT 1';
  try {
    return withDatabase(openForReading(path.join(folder, 'state.db')), (db) =>
      span.parse(db.prepare(query).get()),
    );
  } catch {
    return null;
  }
};

/** Whether a data folder has state of its own. One that was only used with PostgreSQL has an empty `state.db`. */
export const folderHasState = (folder: string): boolean =>
  [OBJECTS_FILE, ...JSON_FILES].some((name) => existsSync(path.join(folder, name))) ||
  historyIn(folder) !== null;
