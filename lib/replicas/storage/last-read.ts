import { mkdirSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';

/** In the data folder: what a replica last read from the database, for a start without it. It can be deleted. */
export const LAST_READ = 'last-read';

const member = z.object({
  /** New at each start. */
  id: z.string(),
  name: z.string(),
  url: z.string(),
  version: z.string(),
  certificate: z.string().nullable(),
});
export type Member = z.infer<typeof member>;

const openList = <T>(folder: string, name: string, entry: z.ZodType<T>) => {
  const file = path.join(folder, LAST_READ, name);
  let list: readonly T[] = readJsonFile(file, z.array(entry), { isAllOrNothing: true }) ?? [];
  let saved = list;
  return {
    get: (): readonly T[] => list,
    /** A failing disk is only reported. */
    set: (next: readonly T[]): void => {
      list = next;
      if (isDeepStrictEqual(next, saved)) return;
      try {
        mkdirSync(path.dirname(file), { recursive: true });
        writeJsonFile(file, next);
        saved = next;
      } catch (cause) {
        writeFailed(folder, cause);
      }
    },
  };
};

/** The other replicas and the objects, as last read. */
export const openLastRead = (folder: string) => ({
  members: openList(folder, 'replicas.json', member),
  objects: openList(
    folder,
    'objects.json',
    z.object({ kind: z.string(), id: z.string(), value: z.string() }),
  ),
});

export type LastRead = ReturnType<typeof openLastRead>;
