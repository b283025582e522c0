import type { Scope } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';

/** `rabbit` for `rabbit2@host`. */
const stemOf = (name: string): string => name.replace(/\d*@.*/, '');

/**
 * The nodes among a node's connections, which include tools such as remote shells. One with an unusual name counts if the
 * management API lists it or, without that, if it has stayed since the last reading.
 */
export const nodesAmong = (
  { connected, memberId, registered }: Scope['fields'],
  before: Scope['fields'],
): readonly MemberSeen[] | null => {
  if (!isMembers(connected)) return null;
  const earlier = isMembers(before.connected) ? before.connected.map(({ id }) => id) : [];
  const confirmed = isStrings(registered) ? registered : earlier;
  const nodes = connected.filter(
    ({ id }) => stemOf(id) === stemOf(String(memberId)) || confirmed.includes(id),
  );
  return nodes.length === 0 ? null : nodes;
};
