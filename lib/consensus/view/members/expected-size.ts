import type { Roster, Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterSize } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

/** A member stops when it is removed. If it is still listed this long after it stopped, it had failed. */
export const STILL_LISTED_MS: Ms = 1500;
/** After this long it had failed, even if no list could be read meanwhile. */
const LONG_GONE_MS: Ms = 15_000;
/** A change is evaluated within this time. */
const NOTICED_MS: Ms = 500;
/** How long a system may take to remove a voter that has come back as another member. */
const REPLACED_MS: Ms = 120_000;

/** Tells members that were removed after a failure from those that worked until then. Times are monotonic. */
export const createAttendance = () => {
  const seen = new Map<NodeId, { workedAt: Ms; listedAt: Ms }>();
  const ids = new Map<NodeId, string>();
  /** When a member came back with another id, as it does without its files. */
  const replacedAt = new Map<NodeId, Ms>();
  const excused = new Set<NodeId>();
  let notedAt: Ms = -Infinity;
  return {
    note: (working: readonly NodeId[], fresh: readonly Statement[], now: Ms): void => {
      // The last evaluation may be long ago, but it has held until just now.
      const heldAt = Math.max(notedAt, now - NOTICED_MS);
      for (const [node, { workedAt }] of seen)
        if (workedAt === notedAt) seen.set(node, { workedAt: heldAt, listedAt: heldAt });
      notedAt = now;
      for (const node of working) {
        seen.set(node, { workedAt: now, listedAt: now });
        excused.delete(node);
      }
      for (const { node, isUnanswered } of fresh) if (isUnanswered === true) seen.delete(node);
      for (const { node, memberId } of fresh) {
        if (memberId === null) continue;
        if ((ids.get(node) ?? memberId) !== memberId) replacedAt.set(node, now);
        ids.set(node, memberId);
      }
      for (const [node, at] of replacedAt) if (now - at >= REPLACED_MS) replacedAt.delete(node);
      for (const [node, times] of seen) {
        for (const { voters, listedAt = -Infinity } of fresh)
          if (listedAt > times.listedAt && voters?.includes(node) === true) times.listedAt = listedAt;
        if (now - times.workedAt >= LONG_GONE_MS) seen.delete(node);
      }
    },
    /** It was stopped for good and on purpose, so it may be removed at any later time. */
    excuse: (node: NodeId): void => void excused.add(node),
    /** Also true if we didn't see it work lately, as after our own restart. */
    hasFailed: (node: NodeId): boolean => {
      if (excused.has(node)) return false;
      const times = seen.get(node);
      return (
        times === undefined || replacedAt.has(node) || times.listedAt - times.workedAt >= STILL_LISTED_MS
      );
    },
  };
};

/**
 * Follows the size that a cluster should have. A voter counts once it has worked, so one that was only announced neither
 * replaces another one nor is missed.
 * @param working the voters that take part now
 */
export const nextSize = (
  before: ClusterSize,
  roster: Roster,
  working: readonly NodeId[],
  hasFailed: (node: NodeId) => boolean,
): ClusterSize => {
  const voters = roster.voters
    .filter((node) => before.voters.includes(node) || working.includes(node))
    .sort();
  const removed = before.voters.filter((node) => !voters.includes(node));
  // No vote removes a majority at once.
  const isForced = removed.length >= majorityOf(before.voters.length);
  const absent = [
    ...before.missing.filter((node) => !voters.includes(node)),
    ...removed.filter((node) => hasFailed(node) || (isForced && !roster.learners.includes(node))),
  ];
  const expected = Math.max(working.length, Math.min(before.expected, voters.length + absent.length));
  const vacant = Math.max(0, expected - voters.length);
  return { expected, voters, missing: absent.slice(absent.length - vacant) };
};
