import path from 'node:path';

import type { Labels } from '#lib/model/series/labels.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { PushRoute } from '#lib/runtime/push-route.ts';
import { guarded } from '#lib/runtime/services.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import { untilAborted } from '#lib/runtime/until-aborted.ts';

import type { Level } from '../level.ts';
import type { LogEntry } from '../log-stream.ts';

import { createLogRoutes } from './push-routes.ts';
import { createReceiver } from './receiver.ts';
import { createReads } from './reads.ts';
import { LogStore } from './store.ts';
import type { StoreOptions } from './store.ts';

/** From a time on, and before another one. Fractions are microseconds. */
export interface LogRange {
  readonly from: Ms;
  readonly to: Ms;
}

/** An expression in LogQL over a range. `searchQuery` in `lib/logs/search-text.ts` makes one of what a user types. */
export interface LogQuery extends LogRange {
  readonly expression: string;
  /** How many lines at most. Metric queries fail if they have more series than that, and more than 500. */
  readonly limit: number;
  readonly newestFirst: boolean;
  /** Between two points of a metric query. */
  readonly stepMs: Ms;
}

/** A line that a query found. */
export interface FoundLine extends LogEntry {
  /** The index of its stream in `streams` of the result. */
  readonly stream: number;
  readonly level: Level;
  /** What the expression extracted, as with `| json`. */
  readonly parsed: Labels;
}

/** What a query had to read. */
export interface LogStats {
  readonly chunks: number;
  /** Those that were read; the others can't contain what was searched. */
  readonly readChunks: number;
  readonly lines: number;
  readonly bytes: number;
  readonly elapsedMs: Ms;
}

export interface FoundLines {
  readonly type: 'lines';
  /** The labels of each stream. */
  readonly streams: readonly Labels[];
  /** Sorted by time. */
  readonly lines: readonly FoundLine[];
  /** Whether more lines match than `limit`. */
  readonly hasMore: boolean;
  readonly stats: LogStats;
}

export interface LogSeries {
  readonly labels: Labels;
  readonly points: readonly (readonly [at: Ms, value: number])[];
}

export interface LogMatrix {
  readonly type: 'matrix';
  readonly series: readonly LogSeries[];
  readonly stats: LogStats;
}

export type LogResult = FoundLines | LogMatrix;

/** How many lines match, by time and level. */
export interface LogVolume {
  /** The start of the first bucket. */
  readonly from: Ms;
  readonly stepMs: Ms;
  /** One count for each bucket. Levels without lines are absent. */
  readonly levels: readonly { readonly level: Level; readonly counts: readonly number[] }[];
  readonly stats: LogStats;
}

/** Lines that differ only in their parameters. */
export interface LogPattern {
  /** `Received connection request from <_>` */
  readonly pattern: string;
  readonly level: Level;
  readonly lines: number;
  /** The number of lines in each bucket of the range. */
  readonly counts: readonly number[];
  /** The newest line with this pattern. */
  readonly example: string;
  /** The streams that contain it, and how many lines each has. */
  readonly streams: readonly { readonly labels: Labels; readonly lines: number }[];
  /** When it was first seen at all, as far as lines are kept. */
  readonly firstSeen: Ms;
}

/** A pattern that stands out in a range. */
export interface LogNovelty extends LogPattern {
  /**
   * - `new`: it didn't occur in the time before
   * - `more`: it is much more frequent than before
   * - `only`: only one of several similar streams has it
   */
  readonly reason: 'new' | 'more' | 'only';
  /** How often it would have occurred at the rate of the time before. */
  readonly expected: number;
}

/** New lines since the last call. */
export interface LogTail {
  readonly streams: readonly Labels[];
  readonly lines: readonly FoundLine[];
  /** For the next call. */
  readonly cursor: string;
  /** Lines that were left out because there were too many. */
  readonly dropped: number;
}

/** What is stored, and what it takes. */
export interface LogStorage {
  readonly lines: number;
  /** Before compression. */
  readonly bytes: number;
  readonly diskBytes: number;
  /** Null if there are no lines. */
  readonly oldest: Ms | null;
  readonly newest: Ms | null;
  /** Parts of files that can't be read. */
  readonly damages: readonly string[];
}

/**
 * Reads of the stored logs. Expressions are LogQL; invalid ones are rejected with code `bad-request` and a message that
 * contains the position. `selector` is a stream selector, such as `{node="n1"}`; null: all streams.
 */
export interface LogsService {
  query(query: LogQuery, signal: AbortSignal): Promise<LogResult>;
  /** The names of the labels that streams in the range have. */
  labels(range: LogRange, selector: string | null): Promise<readonly string[]>;
  values(label: string, range: LogRange, selector: string | null): Promise<readonly string[]>;
  /** The labels of each stream. */
  streams(range: LogRange, selector: string | null): Promise<readonly Labels[]>;
  /** @param expression a query for lines */
  volume(expression: string, range: LogRange, buckets: number, signal: AbortSignal): Promise<LogVolume>;
  /** The most frequent ones first. @param expression a query for lines; null: all */
  patterns(
    expression: string | null,
    range: LogRange,
    buckets: number,
    signal: AbortSignal,
  ): Promise<readonly LogPattern[]>;
  /** What is new or unusual in a range, compared with the time before. The most remarkable first. */
  novelties(expression: string | null, range: LogRange, signal: AbortSignal): Promise<readonly LogNovelty[]>;
  /**
   * Waits for new lines, at most for some seconds.
   * @param cursor of the last call; null: lines from now on
   */
  tail(expression: string, cursor: string | null, signal: AbortSignal): Promise<LogTail>;
  storage(): Promise<LogStorage>;
}

export interface LogsOptions {
  readonly folder: string;
  readonly clock: Clock;
  readonly limits: StoreOptions['limits'];
  /**
   * The node that wrote lines with these labels, for label `node`. Called once for each stream of a request, to count
   * the lines by sender as well.
   */
  readonly nodeOf: (labels: Labels, lines: number) => string | null;
  readonly onStored?: StoreOptions['onStored'];
}

export interface Logs {
  readonly service: LogsService;
  readonly routes: readonly PushRoute[];
  /** Settles when the stored lines were read. */
  readonly opened: Promise<void>;
  run(signal: AbortSignal): Promise<void>;
}

const HEAD_BYTES = 16 * 1024 * 1024;

/** Logs of the monitored clusters: receives, stores and searches them. */
export const createLogs = ({ folder, clock, limits, nodeOf, onStored }: LogsOptions): Logs => {
  const store = new LogStore({
    folder: path.join(folder, 'logs'),
    clock,
    limits,
    headBytes: HEAD_BYTES,
    nodeOf,
    onStored,
  });
  return {
    service: guarded(createReads(store), store.assertOpen),
    routes: createLogRoutes(createReceiver(store, clock), clock),
    opened: store.opened,
    run: async (signal) => {
      // Senders and pages get the error. Traces are stored by the same thread, which must not end for this.
      await store.open().catch((cause: unknown) => reportDamage(path.join(folder, 'logs'), messageOf(cause)));
      await store.verify(signal);
      await untilAborted(signal);
      await store.close();
    },
  };
};
