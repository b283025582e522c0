import type { Copy } from './shards.ts';

/** The default of `index.allocation.max_retries`. */
const MAX_RETRIES = 5;

/** A shard with all its copies. */
export type Shard = readonly [id: string, copies: readonly Copy[]];

/** The innermost cause in a stack trace, which is on one line before Elasticsearch 8. */
const causeIn = (details: string): string =>
  (details.split(/Caused by: |nested: /).at(-1) ?? '').split('\n')[0] ?? '';

/** What the cluster says about the copies that have no node. */
export const unassignedIn = (shards: readonly Shard[]) => {
  const waiting = shards.flatMap(([id, copies]) => {
    const hasPrimary = copies.some(({ primary, state }) => primary && state === 'STARTED');
    return copies.flatMap(({ state, primary, unassigned_info: info = {} }) =>
      state === 'UNASSIGNED' && (primary || hasPrimary) ? { id, primary, ...info } : [],
    );
  });
  const hasReplica = waiting.some(({ primary }) => !primary);
  const isRefused = waiting.some(({ allocation_status: status }) => status === 'deciders_no');
  // The other reasons tell why a copy has lost its node, not why it finds none.
  const failed = waiting.find(({ reason }) => reason === 'ALLOCATION_FAILED');
  return {
    /** The values of the setting for allocation that would keep one of them waiting. */
    heldBackBy: [
      ...(hasReplica ? ['primaries', 'new_primaries'] : []),
      ...(hasReplica || isRefused ? ['none'] : []),
    ],
    isGivenUp: waiting.some(({ failed_attempts: attempts = 0 }) => attempts >= MAX_RETRIES),
    lastError: failed?.details === undefined ? null : `${failed.id}: ${causeIn(failed.details)}`,
  };
};
