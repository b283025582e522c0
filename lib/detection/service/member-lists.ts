import type { Found } from '#lib/detection/plan.ts';

export type Members = NonNullable<Found['members']>;
type Member = Members[number];

/** The entry of a list for the same member, or for the one that took its address or its unique name. */
const successorIn = (list: Members, { id, name, address }: Member, known: Members): Member | undefined =>
  list.find((each) => each.id === id) ??
  list.find((each) => address !== null && each.address === address) ??
  (name !== null && known.filter((each) => each.name === name).length === 1
    ? list.find((each) => each.name === name)
    : undefined);

/** Adds the known members that are no longer listed, but still to be probed. */
export const withUnlisted = (list: Members, known: Members, isKept: (member: Member) => boolean): Members => [
  ...list,
  ...known.filter((member) => isKept(member) && successorIn(list, member, known) === undefined),
];

/**
 * The members to probe after a seed has listed some. It may have split off, so it removes nobody: that is left to the
 * members together. A list with nothing in common is that of another cluster, to which the seed now leads.
 */
export const withKnown = (list: Members, known: Members): Members =>
  known.some((member) => successorIn(list, member, known) !== undefined)
    ? withUnlisted(list, known, () => true)
    : list;
