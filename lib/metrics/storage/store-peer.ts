import type { Ms } from '#lib/model/time.ts';
import type { StorePeer } from '#lib/storage/store-peer.ts';

import type { Tomb } from '../tsdb/tomb.ts';
import type { ImportedBlock } from './imported-block.ts';
import type { JournalRecord, SealedBlock } from './writer.ts';

/** How `data` has samples written by `store`. */
export interface SampleStorePeer extends StorePeer {
  journal(record: JournalRecord): Promise<void>;
  seal(block: SealedBlock): Promise<void>;
  /** As in `SampleWriter`. For both, the signal replaces the deadline, but doesn't stop the work. */
  addImported(block: ImportedBlock, maxBytes: number | null, signal: AbortSignal): Promise<void>;
  mergeImported(at: Ms, maxBytes: number | null, signal: AbortSignal): Promise<void>;
  /** Records that series have no samples after `at`. */
  end(refs: readonly number[], at: Ms): Promise<void>;
  /** Stores how far a destination of `remote_write` has the samples. */
  position(name: string, position: string): Promise<void>;
  /** Deletes samples from queries. */
  bury(tomb: Tomb): Promise<void>;
  /**
   * Removes deleted samples from the blocks. The signal replaces the deadline, but doesn't stop the work.
   * @param memoryFrom the oldest time that is still in memory
   */
  clean(memoryFrom: Ms, signal: AbortSignal): Promise<void>;
  /**
   * Copies the data folder into `snapshots` there. The signal replaces the deadline, but doesn't stop the work.
   * @returns the name of the copy
   */
  snapshot(skipHead: boolean, signal: AbortSignal): Promise<string>;
}
