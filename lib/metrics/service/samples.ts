import { ExemplarStore } from '#lib/metrics/tsdb/exemplars.ts';
import { createHead } from '#lib/metrics/tsdb/head.ts';
import type { Head } from '#lib/metrics/tsdb/head.ts';
import { decodeChanges } from '#lib/metrics/tsdb/journal.ts';
import { NO_CHANGES } from '#lib/metrics/tsdb/segment.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import { openSampleReader } from '../storage/reader.ts';
import { tolerant } from '../storage/tolerant-reader.ts';
import type { TolerantReader } from '../storage/tolerant-reader.ts';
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
export interface Samples extends Pick<
  Head,
  'appender' | 'scrapeAppender' | 'addedSince' | 'newRef' | 'supersede'
> {
  /**
   * Reads the store's files, which must exist. Nothing may be added or selected until it ends.
   * @param place where `head.db` is, if it has a stand-in
   * @param onFailure called when it can't be read later
   * @returns the number of damaged journal records
   */
  open(folder: string, place?: string, onFailure?: () => void): Task<number>;
  /** Goes on with `head.db` at another place, where it has the same content. Does nothing before `open`. */
  moveTo(place: string): void;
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
    onFull: () =>
      limitReached(
        'storage.max_series',
        'new series are refused; drop labels whose values keep changing, or raise the limit',
      ),
    outOfOrderMs,
    onExemplars: (series, found, at) => void exemplars.add(series, found, at),
  });
  let reader: TolerantReader | null = null;
  let readerAt: ((place?: string) => TolerantReader) | null = null;
  const selection = createSelection(head, () => reader);
  const journal = createJournalWriter(head, exemplars, now);
  const sealing = createSealing(head, journal.commit, now);

  return {
    moveTo: (place) => {
      const next = readerAt?.(place) ?? null;
      reader?.close();
      reader = next;
    },
    *open(folder, place, onFailure = () => undefined) {
      readerAt = (at) => tolerant(openSampleReader(folder, at), onFailure);
      reader = readerAt(place);
      const recovered = reader.recover();
      journal.continueAfter(recovered.lastSeq);
      head.load([], recovered.next); // all series may have ended
      for (const part of recovered.series) {
        head.load(part, recovered.next);
        yield;
      }
      for (const exemplar of recovered.exemplars) exemplars.restore(exemplar);
      const spare = new ArrayBuffer(REPLAY_BYTES);
      let damaged = 0;
      /** The record that continues those before it; null: one is missing. */
      let next: number | null = null;
      for (const { seq, data } of recovered.records) {
        yield;
        const changes = data === null ? null : decodeChanges(data, spare);
        if (changes === null) damaged += 1;
        if (changes === null) continue;
        // The records after a lost one continue its scrape count. Until a new segment starts, only their samples with
        // timestamps of their own can be placed.
        const isWhole: boolean = changes.fresh || seq === next;
        next = isWhole ? seq + 1 : null;
        if (isWhole) head.replay(changes, seq);
        else if (changes.own.ref.length > 0) head.replay({ ...NO_CHANGES, own: changes.own }, seq);
      }
      head.replayed();
      sealing.begin();
      return damaged;
    },
    appender: head.appender,
    scrapeAppender: head.scrapeAppender,
    newRef: head.newRef,
    supersede: head.supersede,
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
