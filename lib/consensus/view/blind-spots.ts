import type { ClusterState } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

/** Longer than it takes to ask every member. */
const SHARED_UNREAD_MS: Ms = 15_000;

/** Failures of an endpoint in a row, with the first error. */
export interface Failing {
  readonly since: Ms;
  readonly until: Ms;
  readonly error: string;
}

export const continued = (
  before: Failing | null | undefined,
  { error, observedAt }: Pick<Reading, 'error' | 'observedAt'>,
): Failing | null =>
  error === null
    ? null
    : { since: before?.since ?? observedAt, until: observedAt, error: before?.error ?? error };

const lastingError = (failing: Failing | null | undefined): string | null =>
  failing != null && failing.until - failing.since >= SHARED_UNREAD_MS ? failing.error : null;

/**
 * Follows whether something that good news rests on can't be read, although the members are up.
 * @param needed the endpoints that report on the data of the whole cluster, and how long their readings are current
 * @param shared those at which every member does, so that one response is enough
 * @param isDivided there, a member reports only on the data that it holds
 */
export const createBlindSpots = (
  needed: ReadonlyMap<string, Ms>,
  shared: readonly string[] = [],
  isDivided = false,
) => {
  const last = new Map<string, Pick<Reading, 'error' | 'observedAt'> & { readonly isLasting: boolean }>();
  let wasRead = false;
  let failing: Failing | null = null;
  /** The members at which a shared endpoint has timed out since any last answered it. */
  const hanging = new Set<NodeId>();
  /** Of the members that have reported on their data. Null: they still do. */
  const failingAt = new Map<NodeId, Failing | null>();
  const errorAt = (now: Ms): string | null => {
    for (const [endpoint, { error, observedAt, isLasting }] of last)
      if (error !== null && isLasting && now - observedAt <= (needed.get(endpoint) ?? 0)) return error;
    return lastingError(failing);
  };
  return {
    take: (reading: Reading): void => {
      const { node, endpoint, error, isDenied, observedAt } = reading;
      // A missing endpoint says nothing about the data. If it has worked before, that is a gap.
      if (reading.isAbsent === true) return;
      if (shared.includes(endpoint)) {
        failing = continued(failing, reading);
        if (error === null) hanging.clear();
        else if (error === 'timeout') hanging.add(node);
        if (isDivided && (error === null || failingAt.has(node)))
          failingAt.set(node, continued(failingAt.get(node), reading));
      }
      if (!needed.has(endpoint)) return;
      wasRead ||= error === null;
      last.set(endpoint, { error, observedAt, isLasting: isDenied || last.get(endpoint)?.error != null });
    },
    /** Why the state of the data can't be read; null: it can. @param now monotonic */
    error: ({ quorum, members }: ClusterState, now: Ms): string | null => {
      // The data of a member that doesn't respond at all gets other leaders. That of one whose disk hangs doesn't.
      for (const { node, readError } of failingAt.size > 0 ? members : []) {
        if (readError !== null && failingAt.has(node)) failingAt.set(node, null);
        const error = lastingError(failingAt.get(node));
        if (error !== null) return `${node}: ${error}`;
      }
      // Two members that answer all else are waiting for a third, which they haven't missed yet.
      const waiting =
        hanging.size > 1 ? members.filter((each) => hanging.has(each.node) && each.readError === null) : [];
      if (waiting.length > 1) return 'timeout';
      // Controllers may be monitored without the servers that hold the data.
      const holdsData =
        wasRead ||
        quorum === null ||
        QUORUM[quorum.rule].stopsWithoutQuorum ||
        members.length > quorum.voters;
      return holdsData ? errorAt(now) : null;
    },
  };
};

/** A cluster of which nothing shows that it has a spare member, although it may have. */
export const withUnprovenMargin = (cluster: ClusterState): ClusterState => {
  const { quorum } = cluster;
  if (quorum === null || quorum.margin.pessimistic <= 0) return cluster;
  return { ...cluster, quorum: { ...quorum, margin: { ...quorum.margin, pessimistic: 0 } } };
};
