import type { SampleSpan } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import { createAppenders } from './appender.ts';
import type { AppenderOptions, Appenders } from './appender.ts';
import type { SeriesTest } from './matcher.ts';
import type { RefSet } from './ref-set.ts';
import { Retirement } from './retirement.ts';
import type { SampleBuffer } from './sample-buffer.ts';
import type { Changes } from './segment.ts';
import { Segments } from './segments.ts';
import type { Added, ClosedSegment, Taken } from './segments.ts';
import { SeriesIndex } from './series-index.ts';
import type { SeriesInfo, SeriesParts, StoredSeries } from './series-index.ts';
import type { Superseded } from './superseded.ts';

/** Recent samples in memory, stored as changes: unchanged values take no space. */
export interface Head extends Pick<Appenders, 'appender' | 'scrapeAppender' | 'roll' | 'ended'> {
  /** The series that match a selector. */
  match(test: SeriesTest): SeriesParts;
  /**
   * Follows the samples with their own timestamps that aren't in the journal up to a record. Each call of the result
   * returns those that were added since the call before.
   */
  addedSince(record: number): () => Added[];
  /** The first journal record whose samples are in memory; null: there is none. */
  readonly firstRecord: number | null;
  /** Adds all series in the segments that overlap a time range to `held`. */
  mark(from: Ms, to: Ms, held: RefSet): void;
  /** Adds the samples in a span, segment by segment, oldest first. */
  read(info: SeriesInfo, span: SampleSpan, into: SampleBuffer): void;
  /** A reference for a series that is only on disk. */
  readonly newRef: () => number;
  readonly seriesCount: number;
  /** When the oldest sample was added that isn't in the journal yet; null if there is none. */
  readonly changedSince: Ms | null;
  /** The oldest changes that aren't in the journal yet, or null. */
  take(): Taken | null;
  /** Restores series from disk. New references and clocks are numbered from `next`. */
  load(series: readonly StoredSeries[], next: { readonly ref: number; readonly clock: number }): void;
  /** Restores the changes of one journal record. */
  replay(changes: Changes, seq: number): void;
  /** Ends the replay. Targets get new clocks, so nothing continues on the old ones. */
  replayed(): void;
  /** Stops reading the samples that earlier runs have after a time. Call it before any sample is added. */
  supersede(until: Ms): void;
  readonly superseded: Superseded | null;
  /** Closed segments whose blocks aren't on disk yet, oldest first. */
  closed(): readonly ClosedSegment[];
  /** How many of them were dropped so far. */
  readonly dropped: number;
  /**
   * Finds series that have nothing left in memory and won't get new samples: those on a clock once their target
   * stops exposing them, others once they were ended or after an hour without samples. Their labels are then free for new series, but they
   * can be read until `forget`. Yields them in parts, which may be empty, so that the caller can yield to the event
   * loop.
   * @param sealed the series of the segment that was just dropped
   */
  retire(at: Ms, sealed: Pick<RefSet, 'has'>): Iterable<readonly number[]>;
  forget(refs: readonly number[]): void;
  /** Whether so many abandoned series wait for a block that they may soon take the room of live ones. */
  readonly isCrowded: boolean;
  /** Changes in the open segment. */
  readonly entries: number;
  /** The oldest timestamp, or null if the head is empty. */
  readonly firstAt: Ms | null;
  /** The newest timestamp, or null if the head is empty. */
  readonly lastAt: Ms | null;
}

/** Fewer series aren't worth a block. */
const MIN_CROWD = 1000;

export const createHead = (
  options: AppenderOptions = { now: () => 0, maxSeries: () => Number.POSITIVE_INFINITY },
): Head => {
  const index = new SeriesIndex();
  const segments = new Segments();
  const appenders = createAppenders(index, segments, options);
  const retirement = new Retirement(index, appenders.isInUse);
  let superseded: Superseded | null = null;
  return {
    appender: appenders.appender,
    scrapeAppender: appenders.scrapeAppender,
    newRef: () => index.newRef(),
    match: (test) => index.match(test),
    addedSince: (record) => segments.addedSince(record),
    get firstRecord() {
      return segments.firstRecord;
    },
    mark: (from, to, held) => segments.mark(from, to, held),
    read: (info, span, into) => segments.read(info, span, into),
    get seriesCount() {
      return index.size;
    },
    get firstAt() {
      return segments.firstAt;
    },
    get lastAt() {
      const newest = segments.lastAt;
      return newest === 0 ? null : newest;
    },
    get entries() {
      return segments.open.entries;
    },
    get isCrowded() {
      return index.abandoned.size >= Math.max(MIN_CROWD, options.maxSeries() / 2);
    },
    get ended() {
      return appenders.ended;
    },
    get changedSince() {
      return segments.changedSince;
    },
    take: () => segments.take(),
    load: (stored, next) => index.load(stored, next),
    replay: (changes, seq) => segments.replay(changes, seq),
    replayed: () => segments.begin(),
    supersede: (until) => {
      superseded = { endRef: index.separateFormer(), until };
    },
    get superseded() {
      return superseded;
    },
    roll: () => {
      if (segments.open.firstAt !== null) appenders.roll();
    },
    closed: () => segments.closed((ref) => index.get(ref)),
    get dropped() {
      return segments.dropped;
    },
    retire: (at, sealed) => retirement.retire(at, sealed),
    forget: (refs) => retirement.forget(refs),
  };
};
