import { closeSync, openSync, readSync } from 'node:fs';

import { MACHINE } from './shared-usage.ts';

/** Reads parts of many files, of which it keeps those open that were read last. */
export class OpenFiles {
  readonly #most: number;
  /** The last one was read last. */
  readonly #open = new Map<string, number>();
  constructor(most: number) {
    this.#most = Math.min(most, MACHINE.openFiles / 32); // they are part of the reserve
  }
  /** @returns fewer bytes at the end of the file @throws Error if there is no such file */
  read(path: string, from: number, size: number): Uint8Array {
    const file = this.#open.get(path) ?? openSync(path, 'r');
    this.#open.delete(path);
    this.#open.set(path, file);
    const [oldest] = this.#open.keys();
    if (this.#open.size > this.#most && oldest !== undefined) this.close(oldest);
    const bytes = Buffer.allocUnsafeSlow(size);
    return bytes.subarray(0, readSync(file, bytes, 0, size, from));
  }
  close(path: string): void {
    const file = this.#open.get(path);
    this.#open.delete(path);
    if (file !== undefined) closeSync(file);
  }
}
