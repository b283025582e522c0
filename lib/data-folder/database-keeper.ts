import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Places } from '#lib/storage/store-peer.ts';

import { openDatabases } from './databases.ts';
import type { Databases } from './databases.ts';
import { openStandIns } from './stand-ins.ts';
import type { StandIns } from './stand-ins.ts';

/** What thread `store` needs of the main thread. */
export interface FolderOwner {
  /** Locks the data folder, unless it is locked already. Rejects if it must not be written. */
  claim(): Promise<void>;
  /** Restarts the threads that have read the databases, so that they are repaired and read again. */
  reopen(): Promise<void>;
}

/** Opening and verifying may be slow, so repeating them takes at most a tenth of the time. */
const REST_FACTOR = 10;
const VERIFY_AGAIN_MS: Ms = 10_000;

/** Keeps the databases usable: stands in for them while the disk fails, and has them repaired when they are damaged. */
export class DatabaseKeeper {
  readonly #folder: string;
  readonly #owner: FolderOwner;
  #databases: Databases | null = null;
  #standIns: StandIns | null = null;
  /** Why they can't be written. */
  #failure = 'the data folder is closed';
  /** Whether damage was seen, and the files weren't verified since. */
  #isSuspect: boolean;
  #restsUntil: Ms = 0;

  constructor(folder: string, owner: FolderOwner, isSuspect: boolean) {
    this.#folder = folder;
    this.#owner = owner;
    this.#isSuspect = isSuspect;
  }

  /** Opens the files, or else their stand-ins. @returns where readers find them */
  async open(): Promise<Places> {
    this.#databases = await this.#tryFiles();
    return (this.#databases ?? (this.#standIns = await openStandIns(this.#folder))).places;
  }

  async #tryFiles(): Promise<Databases | null> {
    try {
      await this.#owner.claim();
      const databases = await openDatabases(this.#folder, this.#isSuspect);
      this.#isSuspect = false;
      return databases;
    } catch (cause) {
      this.#failure = messageOf(cause);
      return null;
    }
  }

  /** @throws Error with the reason while they can't be written */
  writable(): Databases {
    if (this.#databases === null) throw new Error(this.#failure);
    return this.#databases;
  }

  /** A read or write has failed in a way that damage would explain. */
  suspect(): void {
    this.#isSuspect = true;
  }

  /** Does what is due. @returns where readers find the databases from now on; null: as before */
  async maintain(): Promise<Places | null> {
    const from = performance.now();
    if (from < this.#restsUntil) return null;
    const leastRestMs = this.#isSuspect ? VERIFY_AGAIN_MS : 0;
    try {
      if (this.#databases === null) return await this.#leaveStandIns();
      await this.#verify(this.#databases);
    } catch {
      // The disk fails, which the writes report. The next turn tries again.
    } finally {
      this.#restsUntil = from + Math.max(leastRestMs, REST_FACTOR * (performance.now() - from));
    }
    return null;
  }

  async #leaveStandIns(): Promise<Places | null> {
    const databases = await this.#tryFiles();
    if (databases === null) return null;
    if (this.#standIns?.areFaithful !== true) {
      await this.#reopen(databases);
      return null;
    }
    this.#standIns.close();
    this.#standIns = null;
    this.#databases = databases;
    return databases.places;
  }

  async #verify(databases: Databases): Promise<void> {
    if (databases.rescue() || (this.#isSuspect && databases.areDamaged())) await this.#reopen(databases);
    else this.#isSuspect = false;
  }

  async #reopen(databases: Databases): Promise<void> {
    this.#databases = null;
    this.#failure = 'the databases are being repaired';
    await databases.close().catch(() => undefined); // a damaged one may fail here, too
    await this.#owner.reopen();
  }

  async close(): Promise<void> {
    this.#standIns?.close();
    await this.#databases?.close().catch(() => undefined); // on a full disk, the changes stay in the log
  }
}
