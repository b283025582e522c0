import type { Integration } from '../route.ts';
import type { StoredMessage } from './outbox-row.ts';

/** Many outages that a receiver has missed altogether are told in one message, so that they don't bury what still fires. */

/** Fewer are sent one by one. */
export const MIN_IN_DIGEST = 3;
/** As many as a notice has at most. */
export const MAX_IN_DIGEST = 50;

/** Users' templates expect the alerts of one group, and may choose the recipient by them. */
export const takesDigests = ({ settings }: Integration): boolean => !JSON.stringify(settings).includes('{{');

export const digestOf = (first: StoredMessage, others: readonly StoredMessage[]): StoredMessage => {
  if (first.notice === undefined || others.length === 0) return first;
  const all = [first, ...others];
  const topics = all.flatMap(({ notice }) => notice?.topics ?? []);
  const more = all.reduce((sum, { notice }) => sum + (notice?.more ?? 0), 0);
  return { ...first, alerts: all.flatMap(({ alerts }) => alerts), notice: { ...first.notice, topics, more } };
};
