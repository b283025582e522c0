import type { ClusterState } from '#lib/events/projection.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

/** Longer than it takes to ask every member. */
const SHARED_UNREAD_MS: Ms = 15_000;

/**
 * Follows whether something that good news rests on can't be read, although the members are up.
 * @param needed the endpoints that report on the data of the whole cluster, and how long their readings are current
 * @param shared those at which every member does, so that one response is enough
 */
export const createBlindSpots = (needed: ReadonlyMap<string, Ms>, shared: readonly string[] = []) => {
  const last = new Map<string, Pick<Reading, 'error' | 'observedAt'> & { readonly isLasting: boolean }>();
  let wasRead = false;
  let failing: { readonly since: Ms; readonly until: Ms; readonly error: string } | null = null;
  const errorAt = (now: Ms): string | null => {
    for (const [endpoint, { error, observedAt, isLasting }] of last)
      if (error !== null && isLasting && now - observedAt <= (needed.get(endpoint) ?? 0)) return error;
    return failing !== null && failing.until - failing.since >= SHARED_UNREAD_MS ? failing.error : null;
  };
  return {
    take: ({ endpoint, error, isDenied, observedAt }: Reading): void => {
      if (shared.includes(endpoint))
        failing =
          error === null
            ? null
            : { since: failing?.since ?? observedAt, until: observedAt, error: failing?.error ?? error };
      if (!needed.has(endpoint)) return;
      wasRead ||= error === null;
      last.set(endpoint, { error, observedAt, isLasting: isDenied || last.get(endpoint)?.error != null });
    },
    /** Why the state of the data can't be read; null: it can. @param now monotonic */
    error: ({ quorum, members }: ClusterState, now: Ms): string | null =>
      // Controllers may be monitored without the servers that hold the data.
      wasRead || quorum === null || QUORUM[quorum.rule].stopsWithoutQuorum || members.length > quorum.voters
        ? errorAt(now)
        : null,
  };
};
