import { mkdir, readdir, readFile, rename, rm, stat, writeFile } from 'node:fs/promises';
import path from 'node:path';

import { isExhausted, isMissing } from '#lib/runtime/file-errors.ts';
import { setAside, tryAside } from '#lib/runtime/set-aside.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';

/** The body of a request with a number of spans or log lines. */
interface Batch {
  readonly file: string;
  readonly count: number;
  readonly bytes: number;
}

const NAME = /^(\d{12})-(\d+)$/;

/** Requests that wait to be sent. Each is a file, so that they survive a restart. */
export class Spool {
  readonly #folder: string;
  readonly #maxBytes: number;
  /** The oldest first. */
  readonly #batches: Batch[] = [];
  #bytes = 0;
  #last = 0;
  #isSending = false;
  /** How many spans or lines wait. */
  waiting = 0;
  /** How many were deleted because there were too many, or because their file was damaged. */
  dropped = 0;

  private constructor(folder: string, maxBytes: number) {
    this.#folder = folder;
    this.#maxBytes = maxBytes;
  }

  /** @param maxBytes above this size, the oldest requests are deleted */
  static async open(folder: string, maxBytes: number): Promise<Spool> {
    const spool = new Spool(folder, maxBytes);
    await mkdir(folder, { recursive: true, mode: 0o700 });
    for (const name of (await readdir(folder)).toSorted()) {
      const file = path.join(folder, name);
      const [, number, count] = NAME.exec(name) ?? [];
      if (name.endsWith('.new')) await rm(file, { force: true }); // wasn't written completely
      else if (number !== undefined) {
        spool.#last = Number(number);
        spool.#push({ file, count: Number(count), bytes: (await stat(file)).size });
      }
    }
    return spool;
  }

  #push(batch: Batch): void {
    this.#batches.push(batch);
    this.#bytes += batch.bytes;
    this.waiting += batch.count;
  }
  async #delete(batch: Batch): Promise<void> {
    this.#batches.splice(this.#batches.indexOf(batch), 1);
    this.#bytes -= batch.bytes;
    this.waiting -= batch.count;
    await rm(batch.file, { force: true });
  }

  /** @throws Error if it can't be written */
  async add(body: Uint8Array, count: number): Promise<void> {
    this.#last += 1;
    const file = path.join(this.#folder, `${String(this.#last).padStart(12, '0')}-${count}`);
    const aside = `${file}.new`;
    try {
      await writeFile(aside, body);
      await rename(aside, file);
    } catch (cause) {
      await rm(aside, { force: true });
      throw cause;
    }
    this.#push({ file, count, bytes: body.length });
    while (this.#bytes > this.#maxBytes) {
      const oldest = this.#batches[this.#isSending ? 1 : 0];
      if (oldest === undefined) break;
      this.dropped += oldest.count;
      await this.#delete(oldest);
    }
  }

  /**
   * Sends the oldest request, and deletes it if it is settled.
   * @param send returns whether the server has accepted or refused the request
   * @returns the same; false if none waits
   */
  async sendOldest(send: (body: Uint8Array, count: number) => Promise<boolean>): Promise<boolean> {
    const [oldest] = this.#batches;
    if (oldest === undefined) return false;
    this.#isSending = true;
    try {
      let body: Uint8Array | null = null;
      try {
        body = await readFile(oldest.file);
      } catch (cause) {
        if (isExhausted(cause)) return false;
        const aside = isMissing(cause) ? '' : ` ${tryAside(() => setAside(oldest.file))}`;
        reportDamage(oldest.file, `It can’t be read, so it wasn’t forwarded.${aside}`);
      }
      if (body === null) this.dropped += oldest.count;
      else if (!(await send(body, oldest.count))) return false;
      await this.#delete(oldest);
      return true;
    } finally {
      this.#isSending = false;
    }
  }
}
