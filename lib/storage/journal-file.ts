import { mkdir, open, readFile, rename, writeFile } from 'node:fs/promises';
import type { FileHandle } from 'node:fs/promises';
import { dirname } from 'node:path';

import { orIfMissing } from '#lib/runtime/file-errors.ts';
import { keepAside, tryAside } from '#lib/runtime/set-aside.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';

import { framed, readRecords } from './journal-records.ts';
import { writeWhole } from './write-whole.ts';

/** Records that survive a crash, until their content is stored elsewhere and the file is deleted. */
export interface JournalFile {
  /** Resolves when the record is on disk. Records that arrive during a write share the next one. */
  append(record: Uint8Array): Promise<void>;
  /** The size of all records so far. */
  readonly bytes: number;
  /** Waits for records that are being written. */
  close(): Promise<void>;
}

const sizeOf = (parts: readonly Uint8Array[]): number => parts.reduce((sum, part) => sum + part.length, 0);

const replace = async (path: string, parts: readonly Uint8Array[]): Promise<void> => {
  await writeFile(`${path}.tmp`, parts, { mode: 0o600, flush: true });
  await rename(`${path}.tmp`, path);
};

/** Removes records from a journal that isn't open. */
export const eraseRecords = async (
  path: string,
  isErased: (record: Uint8Array) => boolean | Promise<boolean>,
): Promise<void> => {
  const { records, damaged } = readRecords(await readFile(path));
  const kept: Uint8Array[] = [];
  for (const record of records) if (!(await isErased(record))) kept.push(record);
  if (kept.length < records.length)
    await (damaged > 0 ? replaceDamaged : replace)(path, kept.flatMap(framed));
};

/** Sets a damaged journal aside, and replaces it with its intact records. */
const replaceDamaged = async (path: string, intact: readonly Uint8Array[]): Promise<void> => {
  keepAside(path);
  await replace(path, intact);
};

/** Passes on the intact records of a journal. @returns those that `replay` accepted, as they are written */
const replayFile = async (
  path: string,
  replay: (record: Uint8Array) => unknown,
): Promise<{ readonly intact: readonly Uint8Array[]; readonly damaged: number }> => {
  const content = readRecords(await readFile(path).catch(orIfMissing(Buffer.alloc(0))));
  const intact: Uint8Array[] = [];
  let { damaged } = content;
  for (const record of content.records)
    try {
      await replay(record);
      intact.push(...framed(record));
    } catch {
      damaged += 1;
    }
  return { intact, damaged };
};

/**
 * Opens a journal for appending, which creates it if it doesn't exist. On a full or read-only disk it is still read,
 * and appending fails until that is over.
 * @param replay gets each record that it has, and throws if one is damaged
 * @param onDamage called with the file and what was left out
 */
export const openJournal = async (
  path: string,
  replay: (record: Uint8Array) => unknown,
  onDamage: (file: string, what: string) => void,
): Promise<JournalFile> => {
  const { intact, damaged } = await replayFile(path, replay);
  if (damaged > 0)
    onDamage(
      path,
      `it has ${damaged} damaged ${damaged === 1 ? 'part' : 'parts'}. ${tryAside(() => keepAside(path))}`,
    );
  let replacement = damaged > 0 ? intact : null;
  const openFile = async (): Promise<FileHandle> => {
    await mkdir(dirname(path), { recursive: true, mode: 0o700 });
    if (replacement !== null) await replaceDamaged(path, replacement);
    replacement = null;
    return open(path, 'a', 0o600);
  };
  let file = await openFile().catch(() => null);
  let bytes = sizeOf(intact);
  let stored = bytes;
  /** Whether the file may have a part of a record behind `stored`, which would hide the next ones. */
  let isCut = false;
  let waiting: Uint8Array[] = [];
  let next: Promise<void> | null = null;
  let last: Promise<void> = Promise.resolve();

  const write = async (): Promise<void> => {
    await last.catch(() => undefined); // its own callers get the error
    const parts = waiting;
    const size = sizeOf(parts);
    waiting = [];
    next = null;
    last = (async () => {
      try {
        file ??= await openFile();
        if (isCut) await file.truncate(stored);
        isCut = true;
        await writeWhole(file, parts);
        await file.datasync();
        stored += size;
        isCut = false;
      } catch (cause) {
        bytes -= size;
        await file?.truncate(stored).catch(() => undefined); // else before the next write
        writeFailed(dirname(path), cause);
        throw cause;
      }
    })();
    return last;
  };
  return {
    append: (record) => {
      const parts = record.length === 0 ? [] : framed(record);
      waiting.push(...parts);
      bytes += sizeOf(parts);
      next ??= write();
      return next;
    },
    get bytes() {
      return bytes;
    },
    close: async () => {
      await next?.catch(() => undefined);
      await last.catch(() => undefined);
      await file?.close();
    },
  };
};
