import type { Group } from '#lib/consensus/group.ts';
import type { ClusterStatus, Projection } from '#lib/events/projection.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { hostOf, isHostPort } from '#lib/model/targets/host-port.ts';

import type { LogRequest } from './wordings.ts';

/** A job may have thousands of nodes, and each look is stored. */
const MAX_MEMBERS = 5;
const MAX_PEERS = 60;

/** The members to look at: those that findings are about, then the leader and the rest. Of a job, only those in trouble. */
export const subjectsOf = (cluster: ClusterStatus): NodeId[] => {
  const members = new Set(cluster.members.map(({ node }) => node));
  const named = findingsIn(cluster).flatMap(({ effect, subjects }) => (effect === 'none' ? [] : subjects));
  const others = cluster.system === 'heartbeats' ? [] : [cluster.leader?.node ?? [], [...members]].flat();
  return [...new Set([...named, ...others])].filter((node) => members.has(node)).slice(0, MAX_MEMBERS);
};

/** The names by which a line in the log of one member can only mean another. */
export const peersOf = ({ members }: Group['plan'], node: NodeId): LogRequest['peers'] => {
  if (members.length > MAX_PEERS) return [];
  const all = members.map(({ node: id, address, names }) => ({
    node: id,
    names: new Set(
      [address ?? [], names].flat().flatMap((each) => (isHostPort(each) ? [each, hostOf(each)] : [])),
    ),
  }));
  return all
    .filter((each) => each.node !== node)
    .map((peer) => ({
      node: peer.node,
      names: [...peer.names].filter((name) => all.every((other) => other === peer || !other.names.has(name))),
    }));
};

export const isUp = ({ nodes }: Projection, node: NodeId): boolean =>
  ['up', 'recovering'].includes(nodes.get(node)?.state ?? '');

export const isUnreadable = (cluster: ClusterStatus): boolean =>
  cluster.level === 'unknown' && findingsIn(cluster).some(({ kind }) => kind === 'unreadable');
