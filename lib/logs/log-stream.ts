import type { Labels } from '#lib/model/series/labels.ts';

/** A line of a log, in Loki's model (Loki documentation, "Structured metadata"). */
export interface LogEntry {
  /** Whole microseconds since 1970, and the rest from 0 to 999 nanoseconds. */
  readonly us: number;
  readonly ns: number;
  readonly line: string;
  /** What varies from line to line, such as `trace_id`. */
  readonly metadata: Labels;
}

/** Lines from one source, which its labels identify. */
export interface LogStream {
  readonly labels: Labels;
  readonly entries: readonly LogEntry[];
  /** How many more entries were sent that can't be read; absent: none. */
  readonly unreadable?: number;
}
