import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

/** The versions with which each system was tried on a real cluster; null: none. Its page in `docs/systems` says the same. */
export const TRIED: Readonly<Record<string, string | null>> = {
  alertmanager: 'Alertmanager 0.25',
  ceph: 'Ceph 16',
  'clickhouse-keeper': null,
  cockroachdb: null,
  consul: 'Consul 1.7',
  elasticsearch: 'OpenSearch 3.5, Elasticsearch 9.2',
  etcd: 'etcd 3.4, 3.5, 3.6, 3.7',
  galera: 'MariaDB 10.11',
  kafka: 'Kafka 3.9, 4.1, 4.4',
  'kafka-exporter': null,
  'kafka-jmx': 'Kafka 4.1',
  'kubernetes-controllers': 'Kubernetes 1.34',
  mongodb: 'MongoDB 8.3',
  'mysql-group-replication': 'MySQL 9.6',
  nats: 'NATS 2.9, 2.11, 2.15',
  nomad: 'Nomad 1.11',
  patroni: 'Patroni 3.0, 4.1',
  rabbitmq: 'RabbitMQ 3.10, 4.2',
  redis: 'Redis 7.0, 8.8, Valkey 9.1',
  'redis-cluster': 'Redis 7.0, 8.8, Valkey 9.1',
  redpanda: null,
  scylladb: null,
  serf: 'Serf 0.8',
  tikv: null,
  vault: 'Vault 1.21, 2.0',
  zookeeper: 'ZooKeeper 3.8, 3.9',
};

/** Null for plain nodes and generic protocols. */
export const triedText = (system: string): Text | null => {
  const versions = TRIED[system];
  if (versions === undefined) return null;
  return versions === null ? message('consensus.untried') : message('consensus.tried', { versions });
};
