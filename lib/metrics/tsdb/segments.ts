import type { SampleValue } from '#lib/model/series/histogram.ts';
import { SampleColumns } from '#lib/model/series/points.ts';
import type { SampleSpan } from '#lib/model/series/points.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ValuesByRef } from './by-ref.ts';
import { ChangeLog } from './change-log.ts';
import type { LogChunk } from './change-log.ts';
import type { SteadySamples } from './page.ts';
import type { RefSet } from './ref-set.ts';
import { SampleBuffer } from './sample-buffer.ts';
import { expandClocked, expandOwn, steadySamples } from './segment-samples.ts';
import { NO_CHANGES, Segment } from './segment.ts';
import type { Changes } from './segment.ts';
import type { SeriesInfo } from './series-index.ts';

/** The content of the next journal record. */
export interface Taken {
  /** Series that aren't in any earlier record. */
  readonly series: readonly SeriesInfo[];
  readonly changes: Changes;
  /** Whether the head has more that isn't in the journal. */
  readonly hasMore: boolean;
  /** Stores the number of the record that holds these changes in their segment. */
  recordedAs(seq: number): void;
}

/** A sample with its own timestamp that was added. */
export interface Added {
  readonly ref: number;
  readonly at: Ms;
}

/** A completed range of samples. It is read from memory until its block is on disk and `drop` is called. */
export interface ClosedSegment {
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  /** All series with samples in the segment, in ascending order. */
  refs(): readonly number[];
  /** Whether a series is one of them, also after `drop`. */
  has(ref: number): boolean;
  /** The last journal record that the block replaces. */
  readonly lastRecord: number | null;
  readonly entries: number;
  samples(ref: number): SampleColumns | SteadySamples;
  drop(): void;
}

/** A record with this many changes takes 16 MB and is written in well under a second. */
const RECORD_ENTRIES = 1_000_000;
/**
 * Series take longer than samples: this many are transferred in a few milliseconds. A series is always recorded
 * before its samples.
 */
const RECORD_SERIES = 5000;

const buffer = new SampleBuffer();

const valueIn = ({ value, histograms }: Changes['anchors'], i: number): SampleValue => {
  const number = value[i] ?? 0;
  return Number.isNaN(number) ? (histograms.get(i) ?? number) : number;
};

/** Adds the samples that a series has in a segment to a buffer. */
const expand = (
  segment: Segment,
  { ref, clock, report }: SeriesInfo,
  from: Ms,
  to: Ms,
  isLastOnly: boolean,
  into: SampleBuffer,
): void => {
  if (clock === null) expandOwn(segment, ref, from, to, into, isLastOnly);
  else expandClocked(segment, { ref, clock, report }, from, to, into, isLastOnly);
};

/** The samples in memory: one segment that is written, and closed ones that aren't on disk yet. */
export class Segments {
  /** The memory of the last dropped segment. */
  readonly #spare: LogChunk[] = [];
  open = new Segment(undefined, new ChangeLog(this.#spare));
  #closed: readonly Segment[] = [];
  /** Series that aren't in the journal yet. */
  #unrecorded: SeriesInfo[] = [];
  /** How many closed segments were dropped so far. */
  dropped = 0;
  /** When the oldest sample was added that isn't in the journal yet; null if there is none. */
  changedSince: Ms | null = null;
  /** The newest timestamp that was restored from the journal. */
  replayedUntil: Ms = 0;

  get firstAt(): Ms | null {
    const found = [...this.#closed, this.open].flatMap(({ firstAt }) => firstAt ?? []);
    return found.length === 0 ? null : Math.min(...found);
  }

  get lastAt(): Ms {
    return Math.max(this.open.lastAt, ...this.#closed.map((segment) => segment.lastAt));
  }

  /** Samples are added now. */
  changed(now: Ms): void {
    this.changedSince ??= now;
  }

  announce(info: SeriesInfo): void {
    this.#unrecorded.push(info);
  }

  /** @param anchors the current values when the segment starts */
  begin(anchors?: ValuesByRef): void {
    if (this.open.firstAt !== null) this.#closed = [...this.#closed, this.open];
    this.open.following = new Segment(anchors, new ChangeLog(this.#spare));
    this.open = this.open.following;
  }

  has(ref: number): boolean {
    return this.open.has(ref) || this.#closed.some((segment) => segment.has(ref));
  }

  /** The newest sample with its own timestamp that is in memory; null: there is none. */
  newestOwn(ref: number): Sample | null {
    let newest: Sample | null = null;
    for (const segment of [this.open, ...this.#closed]) {
      const i = segment.own.newest(ref);
      const at = i === -1 ? Number.NEGATIVE_INFINITY : segment.own.at(i);
      if (i !== -1 && (newest === null || at > newest.at))
        newest = {
          at,
          value: segment.own.value(i),
          stale: segment.own.isStale(i),
          histogram: segment.ownHistograms.get(i),
        };
    }
    return newest;
  }

  /** When the newest sample with its own timestamp is that is in memory. */
  newestOwnAt(ref: number): Ms {
    let newest = Number.NEGATIVE_INFINITY;
    for (let segment: Segment | undefined = this.open, next = 0; segment !== undefined; next += 1) {
      const i = segment.own.newest(ref);
      if (i >= 0) newest = Math.max(newest, segment.own.at(i));
      segment = this.#closed[next];
    }
    return newest;
  }

  /** The first journal record whose samples are in memory; null: there is none. */
  get firstRecord(): number | null {
    return [...this.#closed, this.open].find(({ firstRecord }) => firstRecord !== null)?.firstRecord ?? null;
  }

  /**
   * Follows samples with their own timestamps in the order in which they are added, from the end of a journal record.
   * Each call of the result returns those since the call before.
   */
  addedSince(record: number): () => Added[] {
    const all = [...this.#closed, this.open];
    let segment = all.findLast((each) => each.ownUntil(record) !== null) ?? all[0] ?? this.open;
    let next = segment.ownUntil(record) ?? 0;
    return () => {
      const added: Added[] = [];
      for (;;) {
        for (; next < segment.own.length; next += 1)
          added.push({ ref: segment.own.ref(next), at: segment.own.at(next) });
        if (segment.following === null) return added;
        [segment, next] = [segment.following, 0];
      }
    };
  }

  mark(from: Ms, to: Ms, held: RefSet): void {
    for (const segment of [...this.#closed, this.open])
      if (segment.firstAt !== null && segment.firstAt <= to && segment.lastAt >= from)
        for (const refs of [segment.anchors, segment.log.tail, segment.own.tail])
          for (const ref of refs.keys()) held.add(ref);
  }

  read(info: SeriesInfo, { from, to, steps }: SampleSpan, into: SampleBuffer): void {
    const isLastOnly = steps !== null && to < steps.from + steps.stepMs;
    for (const segment of this.#closed) expand(segment, info, from, to, isLastOnly, into);
    expand(this.open, info, from, to, isLastOnly, into);
  }

  hasSample(info: SeriesInfo, from: Ms, to: Ms): boolean {
    this.read(info, { from, to, steps: null }, buffer);
    return buffer.take().length > 0;
  }

  take(): Taken | null {
    const segment = [...this.#closed, this.open].find((each) => !each.isTaken);
    if (segment === undefined) {
      this.changedSince = null;
      return null;
    }
    const added = this.#unrecorded.slice(0, RECORD_SERIES);
    this.#unrecorded = this.#unrecorded.slice(RECORD_SERIES);
    const changes = this.#unrecorded.length > 0 ? NO_CHANGES : segment.take(RECORD_ENTRIES);
    if (changes === null) return null;
    const hasMore = [...this.#closed, this.open].some((each) => !each.isTaken);
    if (!hasMore) this.changedSince = null;
    return {
      series: added,
      changes,
      hasMore,
      recordedAs: (seq) => {
        segment.recordedAs(seq);
        if (changes !== NO_CHANGES) segment.lastRecord = seq;
      },
    };
  }

  replay({ fresh, anchors, clocks, log, own }: Changes, seq: number): void {
    if (fresh) this.begin();
    const { open } = this;
    anchors.ref.forEach((ref, i) => open.anchors.set(ref, valueIn(anchors, i)));
    for (const each of clocks) open.tick(each);
    for (let i = 0; i < log.ref.length; i += 1) {
      const ordinal = log.ordinal[i] ?? 0;
      const isStale = ordinal < 0;
      const value = valueIn(log, i);
      open.change(log.ref[i] ?? 0, isStale ? -1 - ordinal : ordinal, value, isStale);
    }
    open.points(own);
    open.markTaken();
    open.recordedAs(seq);
    open.lastRecord = seq;
    this.replayedUntil = Math.max(this.replayedUntil, open.lastAt);
  }

  closed(infoOf: (ref: number) => SeriesInfo | undefined): readonly ClosedSegment[] {
    return this.#closed.map((segment) => {
      const instants = new Map<number, readonly number[]>();
      /** The timestamps of a clock as they are stored. */
      const instantsOf = (clock: number): readonly number[] => {
        const known = instants.get(clock) ?? segment.instants(clock).map(Math.round);
        instants.set(clock, known);
        return known;
      };
      return {
        firstAt: segment.firstAt ?? 0,
        lastAt: segment.lastAt,
        refs: () => segment.refs(),
        has: (ref) => segment.has(ref),
        lastRecord: segment.lastRecord,
        entries: segment.entries,
        samples: (ref) => {
          const info = infoOf(ref);
          if (info === undefined) return buffer.take();
          const { clock, report } = info;
          const steady =
            clock === null ? null : steadySamples(segment, { ref, clock, report }, instantsOf(clock));
          if (steady !== null) return steady;
          expand(segment, info, Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY, false, buffer);
          return buffer.take();
        },
        drop: () => {
          this.#closed = this.#closed.filter((each) => each !== segment);
          this.dropped += 1;
          segment.log.release();
        },
      };
    });
  }
}
