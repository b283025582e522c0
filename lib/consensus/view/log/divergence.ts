import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import type { ClusterSnapshot } from '../view.ts';

/** Whether one member lacks more changes than the entries that it has yet to apply can hold. False without revisions. */
const lacksChanges = (own: Fields, other: Fields): boolean => {
  const lead = (field: 'revision' | 'appliedIndex'): number =>
    Number(other[field] ?? NaN) - Number(own[field] ?? NaN);
  return lead('revision') > Math.max(0, lead('appliedIndex'));
};

/** Whether the data of two members differs by more than their positions explain. */
export const haveOtherData = (a: Fields, b: Fields): boolean => lacksChanges(a, b) || lacksChanges(b, a);

/**
 * Compares the data of a member with that of the others. The higher revision isn't the better one, so only a majority
 * that agrees can put a member in the wrong.
 * @returns `diverged` if such a majority differs from it, `disputed` if some differ and there is no such majority
 */
export const divergenceOf = (
  { cluster, outlook, writes }: ClusterSnapshot,
  known: (node: NodeId) => Fields,
  node: NodeId,
): 'diverged' | 'disputed' | null => {
  if (known(node).revision == null) return null;
  const differ = (a: NodeId, b: NodeId): boolean => haveOtherData(known(a), known(b));
  const stated = [...outlook.statedBy.keys()].filter((each) => known(each).revision != null);
  const rivals = stated.filter((other) => differ(node, other));
  if (rivals.length === 0) return null;
  // A learner has its data from one voter, so it is no further witness.
  const voters = stated.filter((each) =>
    cluster.members.some((member) => member.node === each && member.membership === 'voter'),
  );
  /** Whether a majority is on the side of one member, and against another. */
  const outvotes = (winner: NodeId, loser: NodeId): boolean =>
    voters.filter((each) => !differ(each, winner) && differ(each, loser)).length >= writes.quorum.quorumSize;
  if (rivals.some((rival) => outvotes(rival, node))) return 'diverged';
  return rivals.every((rival) => outvotes(node, rival)) ? null : 'disputed';
};
