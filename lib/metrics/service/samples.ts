import type { Labels } from '#lib/model/labels.ts';
import type { SeriesPoints } from '#lib/model/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { openSampleReader } from '#lib/storage/samples/reader.ts';
import type { SampleReader } from '#lib/storage/samples/reader.ts';
import { ExemplarStore } from '#lib/metrics/tsdb/exemplars.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import type { Head } from '#lib/metrics/tsdb/head.ts';
import { decodeChanges } from '#lib/metrics/tsdb/journal.ts';

import { createJournalWriter } from './journal-writer.ts';
import type { Disk } from './journal-writer.ts';
import { createSealing } from './sealing.ts';
import { createSelection } from './selection.ts';
import type { Selection } from './selection.ts';

/** Reads the samples in `[from, to]` of a metric's series, without holding up the thread. */
export type SelectSeries = (
  name: string,
  matching: (labels: Labels) => boolean,
  from: Ms,
  to: Ms,
) => Promise<SeriesPoints[]>;

/** All samples of this monitor: the head in memory, its journal, and sealed blocks on disk. */
export interface Samples extends Pick<Head, 'appender' | 'scrapeAppender' | 'addedSince'> {
  /** Reads the store's files, which must exist. @returns the number of damaged journal records */
  open(folder: string): number;
  select(name: string, matching: (labels: Labels) => boolean, from: Ms, to: Ms): Task<SeriesPoints[]>;
  /** Reads all series, whatever their name. Used by queries. */
  readonly selection: Selection;
  readonly exemplars: ExemplarStore;
  /**
   * Resolves when everything added before the call is on disk. Later calls repeat writes that the disk rejected.
   */
  commit(disk: Disk): Promise<void>;
  /** Closes the open segment when it is old or large enough, and writes closed segments as blocks. */
  sealWhenDue(disk: Disk, now: Ms): Promise<void>;
  /** When the oldest sample that isn't on disk yet was added; null if all are written. */
  readonly waitingSince: Ms | null;
  readonly seriesCount: number;
  /** The oldest timestamp in the head. */
  readonly memoryFrom: Ms | null;
  /** The newest timestamp in the head. */
  readonly lastAt: Ms | null;
  /** The journal records whose samples are in memory. Without any, `first` is the next one. */
  records(): { readonly first: number; readonly last: number };
  /** The positions of the destinations of `remote_write`, by name. */
  positions(): ReadonlyMap<string, string>;
  close(): void;
}

const MAX_EXEMPLARS = 100_000;
/** Journal records share this memory while they are replayed. Larger ones are rare enough to get their own. */
const REPLAY_BYTES = 4 * 1024 * 1024;

/**
 * @param maxSeries limit for all writers together, in memory
 * @param maxExemplars how many to keep
 * @param outOfOrderMs how much older than the newest one of the store a written sample may be that is out of order
 */
export const createSamples = (
  now: () => Ms,
  maxSeries: () => number = () => Number.POSITIVE_INFINITY,
  maxExemplars: () => number = () => MAX_EXEMPLARS,
  outOfOrderMs: () => Ms = () => 0,
): Samples => {
  const exemplars = new ExemplarStore(maxExemplars);
  const head = createHead({
    now,
    maxSeries,
    outOfOrderMs,
    onExemplars: (series, found, at) => void exemplars.add(series, found, at),
  });
  let reader: SampleReader | null = null;
  const selection = createSelection(head, () => reader);
  const journal = createJournalWriter(head, exemplars, now);
  const sealing = createSealing(head, journal.commit, now);

  return {
    open: (folder) => {
      reader = openSampleReader(folder);
      const recovered = reader.recover();
      journal.continueAfter(recovered.lastSeq);
      head.load(recovered.series, recovered.next);
      for (const exemplar of recovered.exemplars) exemplars.restore(exemplar);
      const spare = new ArrayBuffer(REPLAY_BYTES);
      let damaged = 0;
      let isWhole = true;
      for (const { seq, data } of recovered.records) {
        const changes = data === null ? null : decodeChanges(data, spare);
        if (changes === null) damaged += 1;
        // The records after a damaged one continue its scrape count, so skip them until a new segment starts.
        isWhole = changes !== null && (isWhole || changes.fresh);
        if (changes !== null && isWhole) head.replay(changes, seq);
      }
      head.replayed();
      sealing.begin();
      return damaged;
    },
    appender: head.appender,
    scrapeAppender: head.scrapeAppender,
    addedSince: head.addedSince,
    *select(name, matching, from, to) {
      const found: SeriesPoints[] = [];
      for (const series of selection.named(name, matching, from, to))
        if (series === null) yield;
        else found.push({ labels: series.labels, samples: [...series.samples] });
      return found;
    },
    selection,
    exemplars,
    commit: journal.commit,
    sealWhenDue: sealing.sealWhenDue,
    get waitingSince() {
      return journal.waitingSince();
    },
    get memoryFrom() {
      return head.firstAt;
    },
    get lastAt() {
      return head.lastAt;
    },
    get seriesCount() {
      return head.seriesCount;
    },
    records: () => {
      const last = journal.lastRecord();
      return { first: head.firstRecord ?? last + 1, last };
    },
    positions: () => reader?.positions() ?? new Map(),
    close: () => reader?.close(),
  };
};
