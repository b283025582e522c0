import { open, readdir, rm, stat } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { isExhausted, orIfMissing } from '#lib/runtime/file-errors.ts';
import { keepAside, setAside, tryAside } from '#lib/runtime/set-aside.ts';
import { RARE_TASK, taskFailed } from '#lib/runtime/task-failures.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';
import { toVerify } from '#lib/storage/files.ts';
import { createDamages } from '#lib/storage/damages.ts';
import { openJournal } from '#lib/storage/journal-file.ts';
import type { JournalFile } from '#lib/storage/journal-file.ts';

import { Head } from '../head.ts';
import type { LogStream } from '../log-stream.ts';
import { encodeRecord } from '../record.ts';

import { Segment, writeSegment } from './segment.ts';

export interface StoreOptions {
  readonly folder: string;
  readonly clock: Clock;
  /** How long lines are kept. The oldest ones are also deleted if all take more disk space than `maxBytes`. */
  readonly limits: () => { readonly retentionMs: Ms; readonly maxBytes: number };
  /** The size of the lines in memory, after which they are written to a file. */
  readonly headBytes: number;
  /** The node that wrote lines with these labels; it becomes their label `node` if they have none. */
  readonly nodeOf?: (labels: Labels, lines: number) => string | null;
  /** Gets all lines that were stored. */
  readonly onStored?: ((streams: readonly LogStream[]) => void) | undefined;
}

const RETRY_MS: Ms = 10_000;
/** The longest time between two searches for old lines. A timer doesn't notice a step of the clock. */
const RETAIN_MS = 3_600_000;
/** Lines that wait for the disk. If there are more, senders must wait. */
const MAX_WAITING_BYTES = 64 * 1024 * 1024;

/** The newest lines with their journal. */
interface OpenHead {
  readonly number: number;
  readonly head: Head;
  readonly journal: JournalFile;
  /** How many lines had arrived before its first one, since the start. */
  readonly first: number;
}

const syncFolder = async (folder: string): Promise<void> => {
  const handle = await open(folder, 'r');
  await handle.sync().finally(() => handle.close());
};

const numberOf = (name: string): number => Number.parseInt(name, 10);

/** Lines on disk: the newest ones in a journal and in memory, all others in segments. */
export class LogStore {
  readonly #options: StoreOptions;
  #segments: readonly Segment[] = [];
  #current: OpenHead | null = null;
  /** Full, and being written to a segment. */
  #full: OpenHead | null = null;
  #flushing: Promise<void> = Promise.resolve();
  /** Whether the next journal is being created. */
  #isRotating = false;
  #waitingBytes = 0;
  readonly #opened = Promise.withResolvers<void>();
  /** Why nothing can be read; null: everything can. */
  #problem: Error | null = refusal('not-ready', 'the stored log lines are still being read');
  readonly #closing = new AbortController();
  #expiry: NodeJS.Timeout | undefined;
  readonly #listeners = new Set<() => void>();
  /** Files, chunks and records that couldn't be read. */
  readonly damages = createDamages('log lines');

  constructor(options: StoreOptions) {
    this.#options = options;
  }

  /** Opens the folder. Lines that arrive before wait for it. */
  async open(): Promise<void> {
    try {
      await this.#open();
      this.#problem = null;
      this.#opened.resolve();
    } catch (cause) {
      this.#problem = refusal('unavailable', `logs aren’t available: ${messageOf(cause)}`);
      this.#opened.reject(this.#problem);
    }
    return this.#opened.promise;
  }

  /** @throws Error if a read would miss lines, because the folder isn’t open */
  readonly assertOpen = (): void => {
    if (this.#problem !== null) throw this.#problem;
  };

  async #open(): Promise<void> {
    const { folder } = this.#options;
    const names = (await readdir(folder).catch(orIfMissing([])))
      .filter((name) => /^\d+\./.test(name)) // there may be others, such as `lost+found`
      .toSorted((a, b) => numberOf(a) - numberOf(b));
    const segments: Segment[] = [];
    for (const name of names) {
      const file = path.join(folder, name);
      if (name.endsWith('.tmp')) await rm(file).catch(() => undefined); // the disk may be read-only
      if (!name.endsWith('.segment')) continue;
      try {
        segments.push(new Segment(file, (await stat(file)).size));
      } catch (cause) {
        if (isExhausted(cause)) throw cause;
        const isUnreadable = cause instanceof Error && 'syscall' in cause; // it may be intact
        this.damages.add(file, `${messageOf(cause)}. ${isUnreadable ? '' : tryAside(() => setAside(file))}`);
      }
    }
    this.#segments = segments;
    const stored = new Set(segments.map((segment) => numberOf(path.basename(segment.path))));
    const journals = names.filter((name) => name.endsWith('.journal'));
    for (const name of journals) {
      if (stored.has(numberOf(name))) {
        await rm(path.join(folder, name)).catch(() => undefined);
        continue;
      }
      await this.#flushing;
      const before = this.#current;
      this.#current = await this.#openHead(numberOf(name));
      if (before !== null) this.#flushInBackground(before);
    }
    this.#current ??= await this.#openHead(Math.max(0, ...names.map(numberOf)) + 1);
    await this.#deleteOld().catch((cause: unknown) => writeFailed(folder, cause));
  }

  /** Settles when `open` has. */
  get opened(): Promise<void> {
    return this.#opened.promise;
  }

  /** Reports the damage in the segments that changed last, before a search finds it. */
  async verify(signal: AbortSignal): Promise<void> {
    const files = new Set(toVerify(this.#segments.map((segment) => segment.path)));
    for (const segment of this.#segments.filter((each) => files.has(each.path)))
      await segment.verify(signal).catch((cause: unknown) => {
        if (cause instanceof RangeError)
          this.damages.add(
            segment.path,
            `${cause.message}. The rest is served. ${tryAside(() => keepAside(segment.path))}`,
          );
      });
  }

  async #openHead(number: number): Promise<OpenHead> {
    const file = path.join(this.#options.folder, `${number}.journal`);
    const head = new Head();
    const journal = await openJournal(file, (record) => head.add(record), this.damages.add);
    return { number, head, journal, first: this.arrived };
  }

  /**
   * Stores lines. Resolves when they are on disk.
   * @throws Error with code `full` if the disk doesn't keep up
   */
  async append(streams: readonly LogStream[]): Promise<void> {
    await this.#opened.promise;
    const current = this.#current;
    const named = streams.map((stream) => this.#withNode(stream));
    const record = encodeRecord(named);
    if (current === null || this.#waitingBytes + record.length > MAX_WAITING_BYTES || this.#isBehind())
      throw refusal('full', 'log lines arrive faster than they can be written');
    this.#waitingBytes += record.length;
    try {
      await current.journal.append(record);
    } finally {
      this.#waitingBytes -= record.length;
    }
    current.head.add(record);
    this.#options.onStored?.(named);
    for (const listener of this.#listeners) listener();
    const isFull = current.head.bytes >= this.#options.headBytes && current === this.#current;
    if (isFull && this.#full === null && !this.#isRotating) await this.#rotate(current);
  }

  #withNode(stream: LogStream): LogStream {
    const node = this.#options.nodeOf?.(stream.labels, stream.entries.length) ?? null;
    return node === null || labelOf(stream.labels, 'node') !== ''
      ? stream
      : { ...stream, labels: { ...stream.labels, node } };
  }

  /** Whether the head is full while the one before is still being written. */
  #isBehind(): boolean {
    return this.#full !== null && (this.#current?.head.bytes ?? 0) > 2 * this.#options.headBytes;
  }

  async #rotate(current: OpenHead): Promise<void> {
    this.#isRotating = true;
    try {
      this.#current = await this.#openHead(current.number + 1);
      this.#flushInBackground(current);
    } catch (cause) {
      taskFailed('compressing log lines', cause);
    } finally {
      this.#isRotating = false;
    }
  }

  /** Writes a head to a segment. If the disk is full, it is tried again, and senders have to wait. */
  #flushInBackground(full: OpenHead): void {
    this.#full = full;
    this.#flushing = (async () => {
      await full.journal.close(); // waits for the records that were appended last
      while (this.#full === full)
        try {
          await this.#flush(full);
        } catch (cause) {
          if (this.#closing.signal.aborted) return;
          writeFailed(this.#options.folder, cause);
          await setTimeout(RETRY_MS, undefined, { signal: this.#closing.signal }).catch(() => undefined);
        }
      try {
        await rm(path.join(this.#options.folder, `${full.number}.journal`));
        await this.#deleteOld();
      } catch (cause) {
        taskFailed('deleting old log lines', cause, RARE_TASK); // the next start does it
      }
    })();
  }

  /** Writes a head to a segment, which replaces it at once, so that no search finds its lines twice. */
  async #flush({ number, head }: OpenHead): Promise<void> {
    if (head.count > 0) {
      const file = path.join(this.#options.folder, `${number}.segment`);
      await writeSegment(file, head);
      await syncFolder(this.#options.folder);
      const segment = new Segment(file, (await stat(file)).size);
      this.#segments = [...this.#segments, segment];
    }
    this.#full = null;
  }

  /** Deletes what is too old or too much, and plans the next time. */
  async #deleteOld(): Promise<void> {
    const { clock, limits } = this.#options;
    const { retentionMs, maxBytes } = limits();
    const oldest = (retentionTime(clock.wall()) - retentionMs) * 1000;
    let size = this.diskBytes;
    const deleted = new Set<Segment>();
    for (const segment of this.#segments.toSorted((a, b) => a.to - b.to)) {
      if (segment.to >= oldest && size <= maxBytes) break;
      deleted.add(segment);
      size -= segment.size;
    }
    this.#segments = this.#segments.filter((segment) => !deleted.has(segment));
    for (const { path: file } of deleted) await rm(file, { force: true });
    clearTimeout(this.#expiry);
    if (this.#segments.length === 0) return;
    const next = (Math.min(...this.#segments.map(({ to }) => to)) - oldest) / 1000;
    this.#expiry = globalThis
      .setTimeout(
        () =>
          void this.#deleteOld().catch((cause: unknown) =>
            taskFailed('deleting old log lines', cause, RARE_TASK),
          ),
        Math.min(RETAIN_MS, Math.max(1000, next)),
      )
      .unref();
  }

  /** Older lines aren't shown any more, in microseconds. */
  get oldest(): number {
    return (this.#options.clock.wall() - this.#options.limits().retentionMs) * 1000;
  }
  get segments(): readonly Segment[] {
    return this.#segments;
  }
  /** The lines in memory, the oldest ones first. */
  get heads(): readonly Head[] {
    return [this.#full, this.#current].flatMap((each) => (each === null ? [] : [each.head]));
  }
  /** How many lines have arrived since the start. */
  get arrived(): number {
    const newest = this.#current ?? this.#full;
    return newest === null ? 0 : newest.first + newest.head.count;
  }
  /** The heads that contain lines from a number of arrivals on, and the number of their first line. */
  arrivals(seen: number): readonly Pick<OpenHead, 'head' | 'first'>[] {
    return [this.#full, this.#current].flatMap((each) =>
      each !== null && each.first + each.head.count > seen ? [each] : [],
    );
  }
  get diskBytes(): number {
    const journals = [this.#full, this.#current].reduce((sum, each) => sum + (each?.journal.bytes ?? 0), 0);
    return this.#segments.reduce((sum, { size }) => sum + size, journals);
  }

  /** Resolves when lines were added, or when the signal is aborted. */
  changed(signal: AbortSignal): Promise<void> {
    return new Promise((resolve) => {
      const done = (): void => {
        this.#listeners.delete(done);
        signal.removeEventListener('abort', done);
        resolve();
      };
      this.#listeners.add(done);
      signal.addEventListener('abort', done, { once: true });
      if (signal.aborted) done();
    });
  }

  /** Waits until full heads are in files. */
  flushed(): Promise<void> {
    return this.#flushing;
  }

  async close(): Promise<void> {
    clearTimeout(this.#expiry);
    this.#closing.abort();
    await this.#flushing;
    await this.#current?.journal.close();
  }
}
