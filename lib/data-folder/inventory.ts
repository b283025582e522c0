import { existsSync, globSync } from 'node:fs';
import path from 'node:path';
import { isDeepStrictEqual } from 'node:util';

import { z } from 'zod';

import { INDEX_COPY } from '#lib/metrics/storage/index-copy.ts';
import { blockFilesIn } from '#lib/metrics/storage/registering.ts';
import { readJsonFile, writeJsonFile } from '#lib/runtime/json-file.ts';
import {
  DATABASES,
  FOLDER_FILE,
  FORMAT,
  isBackedUp,
  JOURNALLED_FOLDERS,
  LOCAL_FILES,
} from '#lib/storage/contents.ts';
import { sizeOf } from '#lib/storage/files.ts';

const folderFile = z.object({
  format: z.number(),
  /** The files that Quorate never deletes. `head.db` lists the blocks. */
  files: z.array(z.string()).default([]),
  /** Those of logs and traces, in bytes. They come and go, so they are only listed while Quorate is stopped. */
  sizes: z.record(z.string(), z.number()).default({}),
  clock: z.object({ at: z.number().min(0).max(8e15), gapMs: z.number(), waitedMs: z.number() }).optional(),
});
type Content = z.output<typeof folderFile>;

const LASTING = ['head.db', ...DATABASES, ...LOCAL_FILES].filter((name) => name !== FOLDER_FILE);
const MISSING = 'It was missing.';

const journalledFiles = (folder: string): string[] =>
  JOURNALLED_FOLDERS.flatMap((inner) =>
    globSync('*', { cwd: path.join(folder, inner) }).map((name) => `${inner}/${name}`),
  ).filter(isBackedUp);

/** Without a list, some files still show that others existed. */
const impliedFiles = (folder: string): string[] => {
  const has = (name: string): boolean => sizeOf(path.join(folder, name)) > 0;
  const wasUsed = has('audit.db') || blockFilesIn(folder).length > 0;
  return [
    ...(wasUsed ? ['state.db', 'head.db'] : []),
    ...(has(INDEX_COPY) && has('audit.db') ? [FOLDER_FILE] : []),
  ];
};

/** The list of the files in a data folder, by which a file that is gone differs from one that never existed. */
export class Inventory {
  readonly #folder: string;
  readonly #onLoss: (file: string, reason: string) => void;
  #stored: Content | null;
  #expected: readonly string[];

  /** Compares the folder with its list. It must come before anything creates files there. */
  constructor(folder: string, onLoss: (file: string, reason: string) => void) {
    this.#folder = folder;
    this.#onLoss = onLoss;
    this.#stored = readJsonFile(this.#at(FOLDER_FILE), folderFile, { isAllOrNothing: true });
    this.#expected = this.#stored?.files ?? impliedFiles(folder);
    this.#findMissing();
    const sizes = this.#stored?.sizes ?? {};
    // Other files show that Quorate has run since without updating the list.
    if (journalledFiles(folder).every((name) => Object.hasOwn(sizes, name)))
      for (const [name, size] of Object.entries(sizes)) {
        const [file, left] = [this.#at(name), sizeOf(this.#at(name))];
        if (left < size)
          onLoss(file, existsSync(file) ? `It was cut from ${size} to ${left} bytes.` : MISSING);
      }
  }

  /** The trusted time, as it was last stored. */
  get clock(): Content['clock'] {
    return this.#stored?.clock;
  }

  /** Stops expecting files that were moved on purpose. */
  forget(names: readonly string[]): void {
    this.#expected = this.#expected.filter((name) => !names.includes(name));
    this.#stored = null;
  }

  #at(name: string): string {
    return path.join(this.#folder, name);
  }

  #findMissing(): void {
    for (const name of this.#expected) if (!existsSync(this.#at(name))) this.#onLoss(this.#at(name), MISSING);
    this.#expected = LASTING.filter((name) => existsSync(this.#at(name)));
  }

  /**
   * Reports the files that have gone since the last call, and stores the list with the format and the trusted time if one has changed.
   * @param isStopped whether nothing writes to the folder any more
   * @throws Error if the disk doesn't allow it
   */
  update(isStopped = false, clock?: Content['clock']): void {
    this.#findMissing();
    const sized = isStopped ? journalledFiles(this.#folder) : [];
    const sizes = Object.fromEntries(sized.map((name) => [name, sizeOf(this.#at(name))]));
    const next = { format: FORMAT, files: [...this.#expected], sizes, ...(clock && { clock }) };
    if (isDeepStrictEqual(next, this.#stored) && existsSync(this.#at(FOLDER_FILE))) return;
    writeJsonFile(this.#at(FOLDER_FILE), next);
    this.#stored = next;
  }
}
