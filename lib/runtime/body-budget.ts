import { measureMemory } from 'node:vm';

import { refusal } from '#lib/model/refusal.ts';

import { MACHINE, usageOf } from './shared-usage.ts';
import { limitReached } from './troubles.ts';

/** One budget for the memory that request bodies take in all threads, from the first byte until they are stored. */

const MIB = 1024 * 1024;
/** A body exists many times: as received, on its way to another thread, as text, decoded, and as a journal record. */
export const COST_PER_BYTE = 16;
/** What each value of a body takes when it is decoded. It counts instead if a body has very short ones. */
export const COST_PER_VALUE = 256;

/** The most that one request may take, in bytes. */
export const MAX_COST = Math.floor(Math.min(MACHINE.memoryBytes / 8, MACHINE.heapBytes / 2) / MIB) * MIB;

/** The largest push fits beside small ones, and all pushes leave room for heartbeats and changes. */
const BUDGETS = { push: 1.25 * MAX_COST, request: 1.5 * MAX_COST };

/** The longest body in bytes, given the limit of its protocol. */
export const largestBody = (maxBytes: number): number => Math.min(maxBytes, MAX_COST / COST_PER_BYTE);

const used = usageOf('body KiB');

/** What smaller requests leave dies young, and is collected soon enough. */
const LARGE_COST = MAX_COST / 16;
let garbage = 0;

/**
 * Frees what large bodies have left in this thread, if memory is short. V8 would wait until each thread has taken what
 * the container has for all of them.
 */
export const collectAfter = (cost: number): void => {
  if (cost < LARGE_COST) return;
  garbage += cost;
  if (garbage < MAX_COST / 4 || process.memoryUsage.rss() < MACHINE.memoryBytes / 3) return;
  garbage = 0;
  void measureMemory({ execution: 'eager' }); // the only way to start a collection that doesn't stop the thread
};

/** A part of the budget. */
export class Reservation {
  readonly #kind: keyof typeof BUDGETS;
  readonly #prepaid: number;
  #kib = 0;
  /** The most that was asked for. A refused body arrives, too, and is thrown away. */
  #cost: number;

  /** @param prepaid bytes that another reservation holds for the same request */
  constructor(kind: keyof typeof BUDGETS, prepaid = 0) {
    this.#kind = kind;
    this.#prepaid = prepaid;
    this.#cost = prepaid;
  }

  /**
   * Reserves at least so many bytes in all.
   * @throws Error with code `full` if there is no room now, or `too-large` if there never is
   */
  growTo(cost: number): void {
    this.#cost = Math.max(this.#cost, cost);
    if (cost > MAX_COST)
      throw this.#tooLarge(
        `decoding the body would take ${Math.ceil(cost / MIB)} MiB, and a request may take ${MAX_COST / MIB} MiB; send smaller batches`,
      );
    const more = Math.ceil((cost - this.#prepaid) / 1024) - this.#kib;
    if (more <= 0) return;
    // Series, queries and stores may have taken the memory that the budget counts on.
    const isShort = cost >= LARGE_COST && process.memoryUsage.rss() + cost > MACHINE.memoryBytes;
    used.add(more); // before the check, so that two threads can't both take the last room
    if (isShort || used.total() * 1024 > BUDGETS[this.#kind]) {
      used.add(-more);
      limitReached(
        'memory for requests',
        'too much arrives at the same time, so senders have to repeat it; send smaller batches, or give Quorate more memory',
      );
      throw refusal('full', 'too much arrives at the same time; send it later');
    }
    this.#kib += more;
  }

  /** Makes room for a body of this size. @throws Error like `growTo` */
  fit(bytes: number, maxBytes: number): void {
    if (bytes > largestBody(maxBytes))
      throw this.#tooLarge(`the body is larger than ${largestBody(maxBytes)} bytes`);
    this.growTo(bytes * COST_PER_BYTE);
  }

  /**
   * Reads a body. Nothing is read unless there is room for its declared length.
   * @param length 0: unknown
   * @throws Error like `growTo`
   */
  async read(
    parts: AsyncIterable<Uint8Array> | Iterable<Uint8Array>,
    length: number,
    maxBytes: number,
  ): Promise<Buffer> {
    this.fit(length || 0, maxBytes);
    const chunks: Uint8Array[] = [];
    let size = 0;
    for await (const part of parts) {
      size += part.length;
      this.fit(size, maxBytes);
      chunks.push(part);
    }
    return Buffer.concat(chunks);
  }

  /** Runs some work, and then gives back all that is reserved. */
  async during<T>(work: (reservation: Reservation) => Promise<T>): Promise<T> {
    try {
      return await work(this);
    } finally {
      used.add(-this.#kib);
      this.#kib = 0;
      collectAfter(this.#cost);
    }
  }

  /** Senders of pushes drop such a body, and nobody watches them. */
  #tooLarge(message: string): Error {
    if (this.#kind === 'push') limitReached('size of a push', `a push was refused: ${message}`);
    return refusal('too-large', message);
  }
}
