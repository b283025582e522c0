import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import type { LogQuery, LogRange, LogResult, LogSeries, LogStats } from './logs.ts';

/** Other servers don't say what they had to read. */
export const NO_STATS: LogStats = { chunks: 0, readChunks: 0, lines: 0, bytes: 0, elapsedMs: 0 };

/** What is read in the same way from each kind of server. Expressions and selectors are valid LogQL. */
export interface LogStoreApi {
  /** Null: the server has nothing. */
  query(read: ReadPath, query: LogQuery, signal: AbortSignal): Promise<LogResult | null>;
  labels(read: ReadPath, range: LogRange, selector: string | null): Promise<readonly string[]>;
  values(read: ReadPath, label: string, range: LogRange, selector: string | null): Promise<readonly string[]>;
  streams(read: ReadPath, range: LogRange, selector: string | null): Promise<readonly Labels[]>;
  /** How many lines match in each step, by `detected_level`. Points are at the ends of the steps. */
  volume(
    read: ReadPath,
    query: LogRange & { readonly expression: string; readonly stepMs: Ms },
    signal: AbortSignal,
  ): Promise<readonly LogSeries[]>;
}
