import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { sameTenure } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Leadership } from './claims.ts';

/** A single late response must not make an outage look over. */
const UNREAD_MS: Ms = 2000;

/**
 * Follows who leads a group, and since when.
 * @param restored the leader before this monitor restarted
 */
export const createTenure = (restored: ClusterStatus['leader']) => {
  let leader: { readonly node: NodeId; readonly term: Term | null; readonly since: Ms } | null =
    restored?.node == null ? null : { node: restored.node, term: restored.term, since: restored.since ?? 0 };
  let leaderlessSince: Ms | null = null;
  let unreadSince: Ms | null = null;
  return {
    /** The last known leader. */
    leader: (): { readonly node: NodeId; readonly term: Term | null } | null => leader,
    /** @param wall the current wall-clock time, for display only */
    follow: (found: Leadership, now: Ms, wall: Ms): NonNullable<ClusterStatus['leader']> => {
      unreadSince = found.state === 'unknown' ? (unreadSince ?? now) : null;
      if (found.state === 'one' && found.node !== null) {
        const isSame =
          leader !== null &&
          leader.node === found.node &&
          (leader.term === null || sameTenure(leader.term, found.term));
        if (!isSame || leader === null) leader = { node: found.node, term: found.term, since: wall };
        else leader = { ...leader, term: found.term };
        leaderlessSince = null;
        return { ...found, since: leader.since };
      }
      // With too few responses for longer, we can't tell whether there is a leader, so the cluster doesn't count as leaderless.
      // Nor does a group that has no leader when it works.
      if (now - (unreadSince ?? now) >= UNREAD_MS || found.state === 'one') leaderlessSince = null;
      else if (unreadSince === null) leaderlessSince ??= now;
      return { ...found, since: null };
    },
    /** Whether there has been no leader for at least `ms`. */
    isLeaderlessFor: (ms: Ms, now: Ms): boolean =>
      leaderlessSince !== null &&
      now - (unreadSince ?? now) < UNREAD_MS &&
      (unreadSince ?? now) - leaderlessSince >= ms,
  };
};
