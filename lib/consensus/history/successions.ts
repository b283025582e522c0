import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

/** A leader loss or election from the event log. `term` includes its kind, as in `term 417`. */
export interface LeaderChange {
  readonly at: Ms;
  readonly kind: 'lost' | 'elected';
  readonly node: NodeId;
  /** It already led when monitoring began. */
  readonly isFound?: boolean;
  readonly term: string | null;
  /** How far the group had committed then, as far as we knew. */
  readonly commitIndex: string | null;
}

/** From the loss of a leader to the election of the next one; either end may be unknown. */
export interface Succession {
  readonly lost: LeaderChange | null;
  readonly elected: LeaderChange | null;
  /** The number of terms from the lost to the new leader, and so of elections. Null if a term isn't a number. */
  readonly attempts: number | null;
}

const termNumber = (term: string | null | undefined): bigint | null => {
  const digits = /^\w+ (\d+)$/.exec(term ?? '')?.[1];
  return digits === undefined ? null : BigInt(digits);
};

const attemptsBetween = (lost: LeaderChange | null, elected: LeaderChange | null): number | null => {
  const from = termNumber(lost?.term);
  const to = termNumber(elected?.term);
  return from === null || to === null || to <= from ? null : Number(to - from);
};

/** Groups a list of leader changes, oldest first, into successions. */
export const successions = (changes: readonly LeaderChange[]): Succession[] => {
  const found: Succession[] = [];
  let lost: LeaderChange | null = null;
  for (const change of changes) {
    if (change.kind === 'lost') {
      if (lost !== null) found.push({ lost, elected: null, attempts: null });
      lost = change;
      continue;
    }
    found.push({ lost, elected: change, attempts: attemptsBetween(lost, change) });
    lost = null;
  }
  if (lost !== null) found.push({ lost, elected: null, attempts: null });
  return found;
};
