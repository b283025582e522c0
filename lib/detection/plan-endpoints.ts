import { requestTo, statementEndpoint } from '#lib/consensus/readings/adapter.ts';
import type { Adapter, Endpoint } from '#lib/consensus/readings/adapter.ts';
import { calmIntervalOf, queueFor } from '#lib/consensus/readings/endpoints.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { MEMBER_RECONNECT_MS } from '#lib/model/targets/certificate.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeSpec, EndpointSlot } from '#lib/model/targets/probe.ts';
import { accessFor } from '#lib/model/targets/withheld-credentials.ts';

import type { ClusterConfig } from './monitor-config.ts';
import type { Circumstances } from './plan.ts';

export const probeKey = (cluster: string, node: NodeId, endpoint: string): string =>
  `${cluster}/${node}/${endpoint}`;

/** How often an endpoint is tried while another one is read in its place. */
const MISSING = { intervalMs: 5000, calmMs: 30_000 } as const;

const isReplaceable = ({ endpoints }: Adapter, name: string): boolean =>
  Object.values(endpoints).some(({ insteadOf }) => insteadOf === name);

const isStatement = (adapter: Adapter, name: string, { insteadOf = name }: Endpoint): boolean =>
  insteadOf === statementEndpoint(adapter);

const slotOf = (adapter: Adapter, name: string, endpoint: Endpoint): EndpointSlot => {
  if (name === adapter.liveness) return 'heartbeat';
  return isStatement(adapter, name, endpoint) ? 'status' : 'other';
};

/** A status that is read as often as the heartbeat can stand in for it, unless the heartbeat's response is read too. */
const isHeartbeatToo = (adapter: Adapter, name: string, endpoint: Endpoint): boolean =>
  isStatement(adapter, name, endpoint) &&
  adapter.fields[adapter.liveness] === undefined &&
  calmIntervalOf(endpoint) === adapter.endpoints[adapter.liveness]?.intervalMs;

/** The probes of the endpoints of one member. @param first is asked about the whole cluster while there is no leader */
export const probesOf = (
  cluster: ClusterConfig,
  node: NodeId,
  address: HostPort,
  adapter: Adapter,
  others: readonly HostPort[],
  first: NodeId,
  { without, leader, known = () => ({}) }: Circumstances,
): ProbeSpec[] => {
  const access = accessFor(adapter.expects, cluster.access);
  return Object.entries(adapter.endpoints).flatMap(([endpoint, declared]): ProbeSpec[] => {
    const key = probeKey(cluster.name, node, endpoint);
    const request =
      without.has(key) && isReplaceable(adapter, endpoint) ? { ...declared, ...MISSING } : declared;
    if (request.insteadOf !== undefined && !without.has(probeKey(cluster.name, node, request.insteadOf)))
      return [];
    if (request.needsLogin === true && cluster.access.authorization === null) return [];
    if (request.ofSeeds === (cluster.seeds.length === 0)) return [];
    if (request.ofLeader === true && leader(cluster.name) !== node) return [];
    if (request.ofCluster === true && (leader(cluster.name) ?? first) !== node) return [];
    const sent = requestTo({ ...cluster, access, address, others }, request, known(cluster.name, node));
    if (sent === null) return [];
    return [
      {
        key,
        node,
        endpoint: endpoint === adapter.liveness ? 'liveness' : endpoint,
        reads: adapter.fields[endpoint] === undefined ? null : endpoint,
        ...sent,
        target:
          endpoint === adapter.liveness && sent.target.kind === 'http' && cluster.scheme === 'https'
            ? { ...sent.target, reconnectMs: MEMBER_RECONNECT_MS }
            : sent.target,
        job: cluster.name,
        intervalMs: request.intervalMs,
        timeoutMs: request.timeoutMs,
        queue: queueFor({ scheme: cluster.scheme, address }, slotOf(adapter, endpoint, request)),
        ...(request.calmMs === undefined ? {} : { calmMs: request.calmMs }),
        ...(request.isShared === undefined ? {} : { isShared: true }),
        ...(isHeartbeatToo(adapter, endpoint, request) ? { isHeartbeatToo: true } : {}),
      },
    ];
  });
};

export const CONNECT = { intervalMs: 1000, timeoutMs: 1000 };

/** For a server that holds each connection against us. It logs each too, and detection has its own pace. */
const COUNTED = { intervalMs: 30_000, timeoutMs: 10_000 };

/** Until the system at an address is known, the probe only checks that it accepts connections. */
export const connectProbe = (
  cluster: ClusterConfig,
  node: NodeId,
  address: HostPort,
  { counted }: Circumstances,
): ProbeSpec => {
  const key = probeKey(cluster.name, node, 'liveness');
  return {
    key,
    node,
    endpoint: 'liveness',
    reads: null,
    target: {
      kind: 'tcp',
      host: hostOf(address),
      port: portOf(address, cluster.scheme === 'https' ? 443 : 80),
    },
    url: `tcp://${address}`,
    job: cluster.name,
    ...(counted?.has(key) === true ? COUNTED : CONNECT),
  };
};
