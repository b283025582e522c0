import type { ExemplarStore } from '#lib/metrics/tsdb/exemplars.ts';
import type { Head } from '#lib/metrics/tsdb/head.ts';
import { encodeChanges } from '#lib/metrics/tsdb/journal.ts';
import type { Ms } from '#lib/model/time.ts';

import type { JournalRecord, SealedBlock } from '../storage/writer.ts';

/** Writes records and blocks to disk. A call that fails or responds too late is repeated with the same numbers. */
export interface Disk {
  journal(record: JournalRecord): Promise<void>;
  seal(block: SealedBlock): Promise<void>;
  end(refs: readonly number[], at: Ms): Promise<void>;
}

/** Writes new samples to the journal. */
export const createJournalWriter = (
  head: Pick<Head, 'take' | 'changedSince'>,
  exemplars: Pick<ExemplarStore, 'take' | 'most'>,
  now: () => Ms,
) => {
  /** The record that is being written, or that the disk rejected. It is sent again unchanged. */
  let record: (JournalRecord & { readonly since: Ms }) | null = null;
  let lastSeq = 0;
  let writing: Promise<void> = Promise.resolve();
  let nextWrite: Promise<void> | null = null;

  const write = async (disk: Disk, sent: NonNullable<typeof record>): Promise<void> => {
    record = sent;
    const { since: _since, ...written } = sent;
    await disk.journal(written);
    record = null;
  };
  const writeAll = async (disk: Disk): Promise<void> => {
    if (record !== null) await write(disk, record);
    const since = head.changedSince ?? now();
    for (let hasMore = true; hasMore;) {
      const taken = head.take();
      if (taken === null) return;
      lastSeq += 1;
      taken.recordedAs(lastSeq);
      ({ hasMore } = taken);
      const series = taken.series.map(({ ref, clock, report, labels }) => ({ ref, clock, report, labels }));
      await write(disk, {
        seq: lastSeq,
        series,
        data: encodeChanges(taken.changes),
        exemplars: { added: exemplars.take(), most: exemplars.most },
        since,
      });
    }
  };
  /** Calls during a write share the next one, which contains the samples of all of them. */
  const commit = (disk: Disk): Promise<void> => {
    nextWrite ??= writing
      .catch(() => undefined)
      .then(() => {
        nextWrite = null;
        writing = writeAll(disk);
        return writing;
      });
    return nextWrite;
  };

  return {
    /**
     * Resolves when everything added before the call is on disk. Later calls repeat writes that the disk rejected.
     */
    commit,
    /** When the oldest sample that isn't on disk yet was added; null if all are written. */
    waitingSince: (): Ms | null => record?.since ?? head.changedSince,
    /** The number of the last record. */
    lastRecord: (): number => lastSeq,
    /** Continues after the last record of an earlier run. */
    continueAfter: (seq: number): void => {
      lastSeq = seq;
    },
  };
};
