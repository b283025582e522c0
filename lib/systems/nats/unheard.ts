import type { Scope } from '#lib/consensus/readings/rules.ts';
import { isMembers, isPeers } from '#lib/model/clusters/reading.ts';

/**
 * The peers of the meta group that a server doesn't hear; null: it can't tell. Only the leader follows them. Others go by
 * their routes, which don't lead to the servers behind a gateway or a leaf node.
 */
export const unheardPeers = (fields: Scope['fields']): readonly string[] | null => {
  const { role, memberId, members, peers, routes, routed, hasFarPeers } = fields;
  if (role === 'leader' && isPeers(peers)) return peers.flatMap(({ id, up }) => (up === true ? [] : id));
  if (!isMembers(members) || typeof routes !== 'number' || hasFarPeers === true) return null;
  const names: readonly unknown[] = Array.isArray(routed) ? routed : [];
  return members.flatMap(({ id, name }) => (id === memberId || names.includes(name) ? [] : id));
};
