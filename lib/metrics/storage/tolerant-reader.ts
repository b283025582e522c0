import { messageOf } from '#lib/model/message-of.ts';

import type { Tomb } from '../tsdb/tomb.ts';
import type { SampleReader } from './reader.ts';

/** A reader whose failures cost the samples on disk, but not the query: rules must go on with those in memory. */
export interface TolerantReader extends SampleReader {
  /** The warning for queries if a read has failed lately; null: none has. */
  warning(): string | null;
}

/** As long as a query may take. */
const WARN_MS = 120_000;

/** @param onFailure called whenever `head.db` can't be read */
export const tolerant = (reader: SampleReader, onFailure: () => void): TolerantReader => {
  let warning: string | null = null;
  let failedAt = 0;
  let tombs: readonly Tomb[] = [];
  const failed = (cause: unknown): void => {
    warning = `older samples may be missing, because head.db can’t be read: ${messageOf(cause)}`;
    failedAt = performance.now();
    onFailure();
  };
  const or = <T>(fallback: T, read: () => T): T => {
    try {
      return read();
    } catch (cause) {
      failed(cause);
      return fallback;
    }
  };
  return {
    ...reader,
    tombs: () => (tombs = or(tombs, reader.tombs)),
    firstAt: () => or(null, reader.firstAt),
    cursors: (from, to, warn) => or([], () => reader.cursors(from, to, warn)),
    *ended(from, test) {
      try {
        yield* reader.ended(from, test);
      } catch (cause) {
        failed(cause);
      }
    },
    *endedLabels(label) {
      try {
        return yield* reader.endedLabels(label);
      } catch (cause) {
        failed(cause);
        return new Set();
      }
    },
    warning: () => (warning !== null && performance.now() - failedAt < WARN_MS ? warning : null),
  };
};
