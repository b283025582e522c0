import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import type { PostgresSettings } from './postgres/settings.ts';
import type { StateChange, StateWriter } from './state/state-store.ts';

/** Where readers find `state.db` and `head.db`: a path, or the URI of a stand-in. The state may be in PostgreSQL instead. */
export interface Places {
  readonly state: string | PostgresSettings;
  readonly head: string;
}

/** What the threads that read the databases serve to `store`. */
export interface StoreReaderPeer {
  /** The databases can be read there, and have the latest schema. */
  readFrom(places: Places): void;
}

/**
 * The interface of `store` for `data`. Everything acknowledged is on disk. A call without a timely reply may be
 * repeated: duplicates are detected by the numbers of records and blocks, and the keys of events and notifications.
 */
export interface StorePeer extends Pick<StateWriter, 'putCheckpoint' | 'putPools'> {
  /**
   * Deletes what ended before a time.
   * @param samples other limits for the samples: the oldest are also deleted while all take more than `maxBytes`
   */
  retain(
    before: Ms,
    samples?: { readonly before: readonly Ms[]; readonly maxBytes: number | null },
  ): Promise<void>;
  /** A read has failed: verifies the databases soon, and has them repaired if they are damaged. */
  suspect(): Promise<void>;
  /**
   * Stores a change as a whole or not at all.
   * @param until the change isn't written after this time, unless it is already stored; null for no limit
   * @throws with a code of `REFUSALS` if the change can't be stored, whatever the state of the disk
   */
  commit(change: StateChange, until: Ms | null): Promise<Event[]>;
}
