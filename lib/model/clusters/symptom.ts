import type { NodeId } from './node.ts';
import type { Ms } from '../time.ts';

/**
 * What a log line can say about the node that wrote it. `election`: it lost the leader, or its leadership. If a line says
 * several things, the first one counts.
 */
export const LOG_SYMPTOMS = ['no-space', 'out-of-memory', 'crash', 'election'] as const;
export type LogSymptom = (typeof LOG_SYMPTOMS)[number];

/** How a node responded to requests. `failed`: with an error of its own. */
export type RequestOutcome = 'answered' | 'failed' | 'timeout' | 'refused';

/** What a log line, or several requests in a row, say about a node. */
export type Symptom = {
  readonly node: NodeId;
  /** The node or service that reports it. */
  readonly observer: string;
  /** The line, or the error of the last request. */
  readonly quote: string;
  /** By the clock of the observer. */
  readonly at: Ms;
} & (
  | { readonly kind: 'log'; readonly value: LogSymptom }
  | { readonly kind: 'requests'; readonly value: RequestOutcome }
);

const MAX_QUOTE = 160;

/** Shortens a text so that it fits in a sentence. */
export const quoted = (text: string): string => {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= MAX_QUOTE ? line : `${line.slice(0, MAX_QUOTE - 1).toWellFormed()}…`;
};
