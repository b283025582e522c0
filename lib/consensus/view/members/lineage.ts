import type { ClusterLineage } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

/** A new leader may report an old position for a moment. */
const CONFIRM_MS: Ms = 3000;

/** What the leader reports. Numbers are decimal; null: not reported, or free to go back in this system. */
interface Position extends ClusterLineage {
  readonly commitIndex: string | null;
}

const isBelow = (now: string | null, before: string | null): boolean =>
  now !== null && before !== null && BigInt(now) < BigInt(before);

const signOf = (now: Position, before: Position): 'id' | 'term' | 'log' | null => {
  if (now.groupId !== null && before.groupId !== null && now.groupId !== before.groupId) return 'id';
  if (isBelow(now.term, before.term)) return 'term';
  return isBelow(now.commitIndex, before.commitIndex) ? 'log' : null;
};

/** Recognizes a cluster that was restored or rebuilt. The commit index changes too often to be stored. */
export const createLineage = (restored: ClusterLineage | undefined) => {
  let known: Position | null = restored === undefined ? null : { ...restored, commitIndex: null };
  let otherSince: Ms | null = null;
  return {
    known: (): ClusterLineage | null =>
      known === null ? null : { groupId: known.groupId, term: known.term },
    /**
     * @param position null: there is no single leader
     * @returns what shows that the cluster was rebuilt, once; otherwise null
     */
    follow: (position: Position | null, now: Ms): ReturnType<typeof signOf> => {
      const sign = position === null || known === null ? null : signOf(position, known);
      otherSince = sign === null ? null : (otherSince ?? now);
      if (position === null || (otherSince !== null && now - otherSince < CONFIRM_MS)) return null;
      known = { ...position, groupId: position.groupId ?? known?.groupId ?? null };
      return sign;
    },
  };
};
