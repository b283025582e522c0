import { setImmediate as nextTurn } from 'node:timers/promises';

import type { Head } from '#lib/metrics/tsdb/head.ts';
import { encodePage, PAGE_SERIES } from '#lib/metrics/tsdb/page.ts';
import type { Page } from '#lib/metrics/tsdb/page.ts';
import type { ClosedSegment } from '#lib/metrics/tsdb/segments.ts';
import type { Ms } from '#lib/model/time.ts';
import { MEMORY } from '#lib/runtime/shared-usage.ts';
import { limitReached } from '#lib/runtime/troubles.ts';

import type { SealedBlock } from '../storage/writer.ts';
import type { Disk } from './journal-writer.ts';

const SEGMENT_MS = 30 * 60_000;
const SEGMENT_ENTRIES = 3_000_000;
/** With many series, a segment may have more: a block costs mostly what its series cost. */
const ENTRIES_PER_SERIES = 6;
/**
 * A segment is closed early if this many series have ended, but not within `ENDED_MS` of its start, so that a
 * target whose series keep changing can't cause many small blocks.
 */
const ENDED_SERIES = 20_000;
const ENDED_MS = 5 * 60_000;
/** It is closed sooner if the series of removed targets need much of the room. */
const CROWDED_MS = 10_000;
const ENTRY_BYTES = 20;
/** Limit for closed segments while the disk accepts no blocks. Beyond it, the oldest segment is lost. */
const MAX_WAITING_ENTRIES = Math.min(400e6, MEMORY.workingBytes) / ENTRY_BYTES;
const PAGES_AT_ONCE = 4;

const blockOf = async (segment: ClosedSegment, throughSeq: number): Promise<SealedBlock> => {
  const refs = segment.refs();
  const pages: Page[] = [];
  let samples = 0;
  for (let from = 0; from < refs.length; from += PAGE_SERIES) {
    const series = refs
      .slice(from, from + PAGE_SERIES)
      .map((ref) => ({ ref, samples: segment.samples(ref) }));
    samples += series.reduce((sum, one) => sum + one.samples.length, 0);
    pages.push(encodePage(series));
    if (pages.length % PAGES_AT_ONCE === 0) await nextTurn(); // lets scrapes run
  }
  return { throughSeq, minMs: segment.firstAt, maxMs: segment.lastAt, samples, pages, refs };
};

/**
 * Writes closed segments as blocks, and forgets series that have ended.
 * @param commit writes the journal
 */
export const createSealing = (head: Head, commit: (disk: Disk) => Promise<void>, now: () => Ms) => {
  let segmentSince: Ms | null = null;
  let isSealing = false;
  /** The last block that the disk rejected, kept for the next attempt. */
  let rejected: SealedBlock | null = null;
  let newestSealed: Ms = 0;

  const seal = async (disk: Disk, segment: ClosedSegment): Promise<void> => {
    const { lastRecord } = segment;
    if (lastRecord === null) return;
    rejected = rejected?.throughSeq === lastRecord ? rejected : await blockOf(segment, lastRecord);
    await disk.seal(rejected);
    rejected = null;
  };
  const dropOldest = (): void => {
    const closed = head.closed();
    let waiting = closed.reduce((sum, segment) => sum + segment.entries, 0);
    for (const segment of closed) {
      if (waiting <= MAX_WAITING_ENTRIES) return;
      limitReached(
        'samples waiting for the disk',
        'They fill their share of memory, so the oldest are dropped.',
      );
      waiting -= segment.entries;
      segment.drop();
    }
  };

  /** Removes ended series from memory. Queries still find them on disk. */
  const forgetEnded = async (disk: Disk, sealed: ClosedSegment): Promise<void> => {
    newestSealed = Math.max(newestSealed, sealed.lastAt);
    for (const ended of head.retire(now(), sealed)) {
      if (ended.length === 0) await nextTurn();
      else {
        await disk.end(ended, newestSealed);
        head.forget(ended);
      }
    }
  };

  const rollWhenDue = (at: Ms): void => {
    segmentSince = Math.min(segmentSince ?? at, at); // the clock may have been set back
    const age = at - segmentSince;
    const hasEnded =
      (age >= ENDED_MS && head.ended >= ENDED_SERIES) ||
      (age >= CROWDED_MS && head.isCrowded && head.closed().length === 0);
    if (
      age < SEGMENT_MS &&
      head.entries < Math.max(SEGMENT_ENTRIES, ENTRIES_PER_SERIES * head.seriesCount) &&
      !hasEnded
    )
      return;
    head.roll();
    segmentSince = at;
  };

  return {
    /** The open segment starts now. */
    begin: (): void => {
      segmentSince = now();
    },
    /** Closes the open segment when it is old or large enough, and writes closed segments as blocks. */
    sealWhenDue: async (disk: Disk, at: Ms): Promise<void> => {
      if (isSealing) return;
      isSealing = true;
      try {
        rollWhenDue(at);
        dropOldest();
        if (head.closed().length === 0) return;
        await commit(disk); // a block replaces its records, so all of them must be written first
        for (const segment of head.closed()) {
          await seal(disk, segment);
          segment.drop();
          await forgetEnded(disk, segment);
        }
      } finally {
        isSealing = false;
      }
    },
  };
};
