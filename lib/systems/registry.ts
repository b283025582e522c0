import type { LogUnit } from '#lib/model/clusters/node.ts';
import type { OwnSetting, SystemForm } from '#lib/model/targets/system-form.ts';

import { alertmanager } from './alertmanager/alertmanager.ts';
import { ceph } from './ceph/ceph.ts';
import { clickhouseKeeper } from './clickhouse-keeper/clickhouse-keeper.ts';
import { cloudnativepg } from './cloudnativepg/cloudnativepg.ts';
import { cockroachdb } from './cockroachdb/cockroachdb.ts';
import { elasticsearch } from './elasticsearch/elasticsearch.ts';
import { etcd } from './etcd/etcd.ts';
import { galera } from './galera/galera.ts';
import { paxos, raft } from './generic/generic.ts';
import { consul } from './hashicorp/consul.ts';
import { nomad } from './hashicorp/nomad.ts';
import { kafkaExporter } from './kafka/exporter.ts';
import { kafkaJmx } from './kafka/jmx.ts';
import { kafka } from './kafka/kafka.ts';
import { kubernetesControllers } from './kubernetes/controllers.ts';
import { mongodb } from './mongodb/mongodb.ts';
import { mysqlGroupReplication } from './mysql/group-replication.ts';
import { mysql } from './mysql/replication/mysql.ts';
import { nats } from './nats/nats.ts';
import { patroni } from './patroni/patroni.ts';
import { postgresql } from './postgresql/postgresql.ts';
import { rabbitmq } from './rabbitmq/rabbitmq.ts';
import { redisCluster } from './redis/redis-cluster.ts';
import { redis } from './redis/redis.ts';
import { redpanda } from './redpanda/redpanda.ts';
import { scylladb } from './scylladb/scylladb.ts';
import { serf } from './serf/serf.ts';
import type { System } from './system.ts';
import { tikv } from './tikv/tikv.ts';
import { vault } from './vault/vault.ts';
import { zookeeper } from './zookeeper/zookeeper.ts';

/** In the order in which they are tried on an unknown system. */
export const SYSTEMS: readonly System[] = [
  etcd,
  raft,
  paxos,
  zookeeper,
  redis,
  redisCluster,
  patroni,
  nats,
  rabbitmq,
  ceph,
  galera,
  mysqlGroupReplication,
  mysql,
  postgresql,
  kafka,
  consul,
  nomad,
  vault,
  mongodb,
  tikv,
  alertmanager,
  serf,
  kubernetesControllers,
  elasticsearch,
  clickhouseKeeper,
  redpanda,
  cockroachdb,
  scylladb,
  cloudnativepg,
  kafkaExporter,
  kafkaJmx,
];

/** The system with this id; null if there is none. */
export const systemOf = (id: string): System | null => SYSTEMS.find((system) => system.id === id) ?? null;

/** What a system’s log positions count. */
export const logUnitOf = (id: string): LogUnit => systemOf(id)?.logUnit ?? 'entry';

/** The systems that take a setting. */
export const systemsWith = (setting: OwnSetting): System[] =>
  SYSTEMS.filter(({ settings }) => settings?.includes(setting));

/** Whether a system takes a setting that not all do. */
export const takesSetting = (id: string, setting: OwnSetting): boolean =>
  systemOf(id)?.settings?.includes(setting) === true;

/** Undefined if there is no such system. */
export const formOf = (id: string): SystemForm | undefined => {
  const system = systemOf(id);
  return system === null ? undefined : { ...system.form, settings: [...(system.settings ?? [])] };
};
