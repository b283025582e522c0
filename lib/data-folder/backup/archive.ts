import { createHash } from 'node:crypto';
import type { Hash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readdir, stat } from 'node:fs/promises';
import path from 'node:path';

import { create, entries, WriteEntry } from 'tar';
import type { ReadEntry } from 'tar';

import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import { isBackedUp } from '#lib/storage/contents.ts';

/** A backup is a tar archive: this entry, the files, and their checksums. The files are mostly compressed already. */
const FIRST = 'QUORATE_BACKUP';
const FORMAT = '1\n';
/** As `sha256sum` writes them. An archive that ends early has none. */
const LAST = 'SHA256SUMS';

type Chunks = AsyncIterable<Uint8Array>;

/** The error for a file that can't be restored. */
export const invalidBackup = (reason: string): Error =>
  refusal('bad-request', `this backup can’t be used: ${reason}`);

async function* hashing(chunks: Chunks, hash: Hash): Chunks {
  for await (const chunk of chunks) {
    hash.update(chunk);
    yield chunk;
  }
}

/** Opens the file when its first chunk is needed. */
async function* contentOf(file: string): Chunks {
  yield* createReadStream(file, { highWaterMark: 1024 * 1024 });
}

/**
 * The archive of a snapshot.
 * @param onEnd runs when all files are read, or reading has ended early
 */
export const packArchive = (snapshot: string, onEnd: () => Promise<void>): ReadableStream<Uint8Array> => {
  const common = { mode: 0o600, mtime: new Date() };
  async function* all(): AsyncIterable<WriteEntry> {
    const hashes = new Map<string, Hash>();
    try {
      yield new WriteEntry({ ...common, path: FIRST }, FORMAT);
      for (const name of (await readdir(snapshot, { recursive: true })).filter(isBackedUp)) {
        const file = path.join(snapshot, name);
        const hash = createHash('sha256');
        hashes.set(name, hash);
        const { size } = await stat(file);
        yield new WriteEntry({ ...common, path: name, size }, hashing(contentOf(file), hash));
      }
    } finally {
      await onEnd();
    }
    const sums = [...hashes].map(([name, hash]) => `${hash.digest('hex')}  ${name}\n`);
    yield new WriteEntry({ ...common, path: LAST }, sums.join(''));
  }
  return create({}, [all()]);
};

/** Whether an entry is this text. It isn't read if its size differs. */
const hasText = async (entry: ReadEntry, text: string): Promise<boolean> =>
  entry.size === Buffer.byteLength(text) && (await entry.text()) === text;

/** Gets a file of a backup, and must read its content. Its name is one that a data folder has. */
type OnFile = (name: string, size: number, content: Chunks) => Promise<void>;

const FOREIGN = 'the file wasn’t made by "quorate backup"';

const readEntries = async (
  all: AsyncIterableIterator<ReadEntry, undefined>,
  onFile: OnFile,
): Promise<void> => {
  const first = (await all.next().catch(() => null))?.value;
  if (first?.path !== FIRST) throw invalidBackup(FOREIGN);
  if (!(await hasText(first, FORMAT))) throw invalidBackup('it is from a newer version of Quorate');
  const names = new Set<string>();
  let sums = '';
  for await (const entry of all) {
    const { path: name, type, size } = entry;
    if (name === LAST) {
      if (!(await hasText(entry, sums))) throw invalidBackup('it is damaged: its checksums don’t match');
      return;
    }
    if (type !== 'File' || !isBackedUp(name) || names.has(name))
      throw invalidBackup(
        `it contains ${JSON.stringify(name.slice(0, 200))}, which doesn’t belong in a backup`,
      );
    names.add(name);
    const hash = createHash('sha256');
    await onFile(name, size, hashing(entry.body, hash));
    sums += `${hash.digest('hex')}  ${name}\n`;
  }
  throw invalidBackup('it is incomplete');
};

/**
 * Reads the files of a backup. They can only be trusted when this has resolved.
 * @throws Error with code `bad-request` if it is foreign, incomplete or damaged, or has anything but our files
 */
export const readArchive = async (file: string, onFile: OnFile): Promise<void> => {
  if (!(await stat(file)).isFile()) throw invalidBackup(FOREIGN);
  const all = entries(contentOf(file), { strict: true });
  try {
    await readEntries(all, onFile);
  } catch (cause) {
    const isAboutArchive = cause instanceof Error && 'code' in cause && String(cause.code).startsWith('TAR_');
    throw isAboutArchive ? invalidBackup(`it is incomplete or damaged (${messageOf(cause)})`) : cause;
  } finally {
    await all.return?.();
  }
};
