import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

/** The requests that check a system as its clients use it. `clients` in its description says which it has. */
export interface SystemClient {
  readonly read?: ClientRequest;
  readonly write?: ClientRequest;
}

/** By system. Each is loaded on first use. */
const CLIENTS: Readonly<Record<string, () => Promise<SystemClient>>> = {
  consul: async () => (await import('../hashicorp/network/clients.ts')).consulClient,
  elasticsearch: async () => (await import('../elasticsearch/network/client.ts')).client,
  etcd: async () => (await import('../etcd/network/client.ts')).client,
  galera: async () => (await import('../galera/network/client.ts')).client,
  kafka: async () => (await import('../kafka/network/client.ts')).client,
  mongodb: async () => (await import('../mongodb/network/client.ts')).client,
  'mysql-group-replication': async () => (await import('../mysql/network/client.ts')).client,
  nats: async () => (await import('../nats/network/client.ts')).client,
  nomad: async () => (await import('../hashicorp/network/clients.ts')).nomadClient,
  patroni: async () => (await import('../patroni/network/client.ts')).client,
  paxos: async () => (await import('../generic/network/client.ts')).client,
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
