import { open } from 'node:fs/promises';
import { crc32 } from 'node:zlib';

import { writeWhole } from './write-whole.ts';

/** The length and the checksum before each record. */
const HEADER_BYTES = 8;

/** Records that survive a crash, until their content is stored elsewhere and the file is deleted. */
export interface JournalFile {
  /** Resolves when the record is on disk. Records that arrive during a write share the next one. */
  append(record: Uint8Array): Promise<void>;
  /** The size of all records so far. */
  readonly bytes: number;
  /** Waits for records that are being written. */
  close(): Promise<void>;
}

interface Content {
  readonly records: readonly Uint8Array[];
  /** Where the last complete record ends. */
  readonly end: number;
  readonly damaged: number;
}

/** Leaves out records with a wrong checksum, and an incomplete one at the end, as after a power failure. */
const readRecords = (file: Buffer): Content => {
  const records: Uint8Array[] = [];
  let end = 0;
  let damaged = 0;
  while (end + HEADER_BYTES <= file.length) {
    const start = end + HEADER_BYTES;
    const next = start + file.readUInt32LE(end);
    if (next > file.length) break;
    const record = file.subarray(start, next);
    if (crc32(record) === file.readUInt32LE(end + 4)) records.push(record);
    else damaged += 1;
    end = next;
  }
  return { records, end, damaged: damaged + (end < file.length ? 1 : 0) };
};

/** The content of a journal without the record that was still being written when it was read. */
export const completeRecords = (file: Buffer): Buffer => file.subarray(0, readRecords(file).end);

/**
 * Opens a journal for appending, which creates it if it doesn't exist.
 * @returns also the records that it has, and how many were left out because they are damaged
 */
export const openJournal = async (
  path: string,
): Promise<{ journal: JournalFile; records: readonly Uint8Array[]; damaged: number }> => {
  const file = await open(path, 'a+', 0o600);
  const { records, end, damaged } = readRecords(await file.readFile());
  await file.truncate(end);
  let bytes = end;
  let stored = end;
  /** Whether the file may have a part of a record behind `stored`, which would hide the next ones. */
  let isCut = false;
  let waiting: Uint8Array[] = [];
  let next: Promise<void> | null = null;
  let last: Promise<void> = Promise.resolve();

  const write = async (): Promise<void> => {
    await last.catch(() => undefined); // its own callers get the error
    const parts = waiting;
    const size = parts.reduce((sum, part) => sum + part.length, 0);
    waiting = [];
    next = null;
    last = (async () => {
      try {
        if (isCut) await file.truncate(stored);
        isCut = true;
        await writeWhole(file, parts);
        await file.datasync();
        stored += size;
        isCut = false;
      } catch (cause) {
        bytes -= size;
        await file.truncate(stored).catch(() => undefined); // else before the next write
        throw cause;
      }
    })();
    return last;
  };
  const journal: JournalFile = {
    append: (record) => {
      const header = Buffer.alloc(HEADER_BYTES);
      header.writeUInt32LE(record.length, 0);
      header.writeUInt32LE(crc32(record), 4);
      waiting.push(header, record);
      bytes += HEADER_BYTES + record.length;
      next ??= write();
      return next;
    },
    get bytes() {
      return bytes;
    },
    close: async () => {
      await next?.catch(() => undefined);
      await last.catch(() => undefined);
      await file.close();
    },
  };
  return { journal, records, damaged };
};
