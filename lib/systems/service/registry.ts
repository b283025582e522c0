import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

import { cephProtocol } from '../ceph/network/probe.ts';
import { kafkaProtocol } from '../kafka/network/probe.ts';
import { mongodbProtocol } from '../mongodb/network/probe.ts';
import { mysqlProtocol } from '../mysql/network/probe.ts';
import { postgresqlProtocol } from '../postgresql/network/probe.ts';
import { serfProtocol } from '../serf/network/probe.ts';
import { anyProtocol } from './any-protocol.ts';
import type { SystemClient, WireProtocol } from './driver.ts';

/** The network code of the systems in `../registry.ts`, which is pure and can't import it. */

/** By the names that endpoints give them. */
export const PROTOCOLS: Readonly<Record<string, WireProtocol>> = {
  any: anyProtocol,
  ceph: cephProtocol,
  kafka: kafkaProtocol,
  mongodb: mongodbProtocol,
  mysql: mysqlProtocol,
  postgresql: postgresqlProtocol,
  serf: serfProtocol,
};

/** By system. Each is loaded on first use. */
const CLIENTS: Readonly<Record<string, () => Promise<SystemClient>>> = {
  cloudnativepg: async () => (await import('../postgresql/network/client.ts')).client,
  consul: async () => (await import('../hashicorp/network/clients.ts')).consulClient,
  elasticsearch: async () => (await import('../elasticsearch/network/client.ts')).client,
  etcd: async () => (await import('../etcd/network/client.ts')).client,
  galera: async () => (await import('../galera/network/client.ts')).client,
  kafka: async () => (await import('../kafka/network/client.ts')).client,
  mongodb: async () => (await import('../mongodb/network/client.ts')).client,
  mysql: async () => (await import('../mysql/network/client.ts')).replicationClient,
  'mysql-group-replication': async () => (await import('../mysql/network/client.ts')).client,
  nats: async () => (await import('../nats/network/client.ts')).client,
  nomad: async () => (await import('../hashicorp/network/clients.ts')).nomadClient,
  patroni: async () => (await import('../postgresql/network/client.ts')).client,
  paxos: async () => (await import('../generic/network/client.ts')).client,
  postgresql: async () => (await import('../postgresql/network/client.ts')).client,
  rabbitmq: async () => (await import('../rabbitmq/network/client.ts')).client,
  raft: async () => (await import('../generic/network/client.ts')).client,
  redis: async () => (await import('../redis/network/client.ts')).client,
  'redis-cluster': async () => (await import('../redis/network/client.ts')).clusterClient,
  vault: async () => (await import('../vault/network/client.ts')).client,
  zookeeper: async () => (await import('../zookeeper/network/client.ts')).client,
};

/** Undefined: the system has no such request. */
export const loadClientRequest = async ({
  system,
  write,
}: ClientTarget): Promise<ClientRequest | undefined> =>
  (await CLIENTS[system]?.())?.[write === null ? 'read' : 'write'];

/** Undefined: it isn't a request in a system's own protocol. */
export const protocolOf = (target: ProbeTarget): WireProtocol | undefined =>
  target.kind === 'wire' ? PROTOCOLS[target.protocol] : undefined;
