import { clientAddressOf, reportsSources, takesWrites } from '#lib/consensus/readings/adapter.ts';
import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import { addressAt, listedAddresses } from '#lib/consensus/readings/client-addresses.ts';
import { groupMeant } from '#lib/consensus/readings/eligible-statements.ts';
import { text } from '#lib/consensus/readings/statement.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { CLIENT_CHECK, CLIENT_ENDPOINT, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';

import { clientAccessOf } from './monitor-config.ts';
import type { ClusterConfig } from './monitor-config.ts';
import type { Circumstances, Found } from './plan.ts';

/** A member with its liveness probe. */
export interface ProbedMember {
  readonly address: HostPort;
  readonly live: ProbeSpec;
}

/** A write that fails is tried at each of them, and a cluster may have hundreds of members. */
const MAX_OTHERS = 6;

/** Whether the members of a system get a client check. A text protocol gets a new connection for every heartbeat anyway. */
export const hasReadCheck = (adapter: Adapter | null): boolean =>
  adapter !== null &&
  (adapter.clients?.hasRead === true ||
    Object.values(adapter.endpoints).every((endpoint) => 'path' in endpoint || 'protocol' in endpoint));

/** Whether a member that was found as a neighbor of another is known to belong. The user vouches for the seeds. */
export const isProven = (
  member: NonNullable<Found['members']>[number],
  seeds: readonly HostPort[],
): boolean => member.isProven === true || (member.address !== null && seeds.includes(member.address));

/** The members that may get a write. Another cluster may answer at an address that was listed, or whose port was guessed. */
const ownMembers = (
  { name, seeds }: ClusterConfig,
  adapter: Adapter,
  members: readonly ProbedMember[],
  { leader, found, known = () => ({}) }: Circumstances,
): ProbedMember[] => {
  const groupOf = (node: NodeId | null): string | null =>
    node === null ? null : text(known(name, node).groupId);
  const meant =
    groupOf(leader(name)) ??
    groupMeant(
      members.flatMap(({ live }) => groupOf(live.node) ?? []),
      null,
    );
  const neighbors = adapter.listsNeighbors === true ? (found(name)?.members ?? []) : null;
  return members.filter(({ address, live: { node } }) => {
    if ((groupOf(node) ?? meant) !== meant) return false;
    if (seeds.length === 0 || seeds.includes(address)) return true;
    if (neighbors !== null)
      return neighbors.some((each) => each.address === address && isProven(each, seeds));
    return node === leader(name) || known(name, node).role != null;
  });
};

/** The checks that use a cluster as its clients do: one for each member, and the write check if there is one. */
export const clientProbes = (
  cluster: ClusterConfig,
  adapter: Adapter,
  members: readonly ProbedMember[],
  circumstances: Circumstances,
): ProbeSpec[] => {
  const { leader, isPrimary, known = (): Fields => ({}) } = circumstances;
  const { name, scheme, writeCheck, readIntervalMs } = cluster;
  const database = cluster.database?.name ?? cluster.access.database;
  const { clients } = adapter;
  const specOf = (
    node: NodeId,
    endpoint: string,
    address: HostPort,
    more: Partial<ClientTarget>,
  ): ProbeSpec => {
    const isTls = scheme === 'https' && clients?.hasOwnLogin !== true;
    const place = { host: hostOf(address), port: portOf(address, isTls ? 443 : 80) };
    const { intervalMs, timeoutMs } = more.write ?? {
      ...CLIENT_CHECK,
      intervalMs: readIntervalMs ?? CLIENT_CHECK.intervalMs,
    };
    return {
      key: `${name}/${node}/${endpoint}`,
      node,
      endpoint,
      reads: endpoint,
      target: {
        kind: 'client',
        system: adapter.id,
        ...place,
        others: [],
        isTls,
        access: clientAccessOf(cluster, clients),
        ...(database === undefined ? {} : { database }),
        ...(clients?.storesNothing === true && { storesNothing: true }),
        write: null,
        fallback: null,
        ...more,
      },
      url: `${adapter.id}://${address}/${endpoint}`,
      job: name,
      intervalMs,
      ...(more.write == null && readIntervalMs === undefined ? { calmMs: CLIENT_CHECK.calmMs } : {}),
      timeoutMs,
    };
  };
  // The leader's list is the most likely to be current.
  const reporters = [leader(name) ?? [], members.map(({ live }) => live.node)].flat();
  const listed = listedAddresses(reporters.map((node) => known(name, node)));
  const serving = members.flatMap(({ address: probed, live }) => {
    const given = clientAddressOf(adapter, probed, known(name, live.node), listed);
    const isConfined = given !== null && cluster.isOnPods === true;
    const address = isConfined ? addressAt(hostOf(probed), portOf(given, 0)) : given;
    return address === null
      ? []
      : { node: live.node, address, fallback: address === probed ? live.target : null };
  });
  const checks = (readIntervalMs !== 0 && hasReadCheck(adapter) ? serving : [])
    .filter(({ fallback }) => clients?.hasRead === true || fallback !== null)
    .map(({ node, address, fallback }) =>
      specOf(node, CLIENT_ENDPOINT, address, {
        fallback,
        ...(clients?.needsRole === true && { isLeader: node === leader(name) }),
      }),
    );
  if (writeCheck === undefined) return checks;
  const own = ownMembers(cluster, adapter, members, circumstances);
  const isOwn = (node: NodeId): boolean => own.some(({ live }) => live.node === node);
  // A write at another member would fail, and be taken for an outage.
  if (
    writeCheck.address === null &&
    members.some(({ live }) => live.node === leader(name) && !isOwn(live.node))
  )
    return checks;
  const writers = serving.filter(({ node }) => isOwn(node) && takesWrites(adapter, known(name, node)));
  const leading = writers.find(({ node }) => node === leader(name));
  // Where members list no address for clients, the write check must still run, if only to report that.
  const isStandIn = ({ live }: ProbedMember): boolean =>
    writeCheck.address !== null ||
    known(name, live.node).clientPort === 0 ||
    (clients?.hasOwnLogin !== true && known(name, live.node).members != null);
  const standIn = (writeCheck.address === null ? own : members).find(isStandIn);
  const first = leading ?? writers[0] ?? (standIn && { node: standIn.live.node, address: standIn.address });
  if (first === undefined) return checks;
  // A write of our own could stop the replication that a standby receives.
  if (reportsSources(adapter) && isPrimary?.(name) === false) return checks;
  const isAlone = writeCheck.address !== null || (clients?.writers === 'leader' && leading !== undefined);
  const others = isAlone ? [] : writers.flatMap(({ node, address }) => (node === first.node ? [] : address));
  const write = {
    isLeader: leading !== undefined && writeCheck.address === null,
    ...(clients?.writers === 'leader' && !isAlone && { seeksLeader: true as const }),
    others: others.slice(0, MAX_OTHERS),
    access: writeCheck.access,
    write: writeCheck,
  };
  return [...checks, specOf(first.node, WRITE_ENDPOINT, writeCheck.address ?? first.address, write)];
};
