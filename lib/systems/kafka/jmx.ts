import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';

import { LEADERLESS, UNDER_REPLICATED } from '../key-charts.ts';
import type { System } from '../system.ts';

import { EXPORTER_BYTES } from './exporter.ts';
import { rules } from './rules.ts';

/**
 * An attribute of a managed bean. By default, the exporter makes its name a label; most configurations make it a part of the
 * metric's name. Either may be in lower case.
 */
const bean = (folder: 'controller' | 'server', type: string, name: string): readonly Rule[] => [
  { metric: `kafka_${folder}_${type}_Value`, labels: { name } },
  { metric: `kafka_${folder}_${type}_value`.toLowerCase(), labels: { name } },
  { metric: `kafka_${folder}_${type}_${name}`.toLowerCase() },
  { metric: `kafka_${folder}_${type}_${name}` },
];
const raft = (name: string): readonly Rule[] => [
  { metric: `kafka_server_raft_metrics_${name}` },
  { metric: `kafka_server_raftmetrics_${name}` },
];

const metrics: Rules<'isActive' | 'epoch' | 'leaderId'> = {
  isActive: bean('controller', 'KafkaController', 'ActiveControllerCount'),
  epoch: raft('current_epoch'),
  leaderId: raft('current_leader'),
  memberId: [
    { metric: 'kafka_server_app_info_StartTimeMs', label: 'id' },
    { metric: 'kafka_server_app_info_starttimems', label: 'id' },
    // Otherwise, we learn its id when it leads.
    { join: [{ field: 'isActive' }, { field: 'leaderId' }], capture: String.raw`^1 (\d+)$` },
  ],
  leader: { field: 'leaderId', map: { '-1': null } },
  // Brokers name the leader, too, but have no vote.
  role: [
    { field: 'isActive', map: { 1: 'leader' }, mapDefault: null },
    { join: [{ field: 'isActive' }, { field: 'leader' }], map: { '~.*': 'follower' } },
    { field: 'isActive', map: { '~.*': 'candidate' } },
    { field: 'epoch', map: { '~.*': 'observer' } },
  ],
  nativeRole: { field: 'role', map: { leader: 'active controller', observer: 'broker' } },
  term: { field: 'epoch' },
  termText: { field: 'term' },
  commitIndex: raft('high_watermark'),
  lastIndex: raft('log_end_offset'),
  appliedIndex: [
    { metric: 'kafka_server_broker_metadata_metrics_last_applied_record_offset' },
    { metric: 'kafka_server_brokermetadatametrics_last_applied_record_offset' },
  ],
  startedAt: [
    { metric: 'kafka_server_app_info_start_time_ms' },
    { metric: 'process_start_time_seconds', scale: 1000 },
  ],
  // Each controller counts all partitions, and each broker those that it leads.
  groupsInCluster: bean('controller', 'KafkaController', 'GlobalPartitionCount'),
  groupsWithoutLeader: bean('controller', 'KafkaController', 'OfflinePartitionsCount'),
  groupsBehind: bean('server', 'ReplicaManager', 'UnderReplicatedPartitions'),
  groupsBelowMin: bean('server', 'ReplicaManager', 'UnderMinIsrPartitionCount'),
  hasData: {
    derive: ({ role, groupsBehind }, { hasData }) =>
      hasData === true || role === 'observer' || groupsBehind !== null,
  },
  denial: [
    { field: 'epoch', map: { '~.*': false } },
    {
      field: 'isActive',
      map: { '~.*': 'its exporter leaves out kafka.server:type=raft-metrics, or it uses ZooKeeper' },
    },
  ],
};

/** Kafka 4.0 and later by the Java agent of the JMX exporter in each node, where Quorate can't use Kafka's own protocol. */
export const kafkaJmx: System = {
  id: 'kafka-jmx',
  name: 'Kafka by JMX exporter',
  tried: 'Kafka 4.1',
  charts: [UNDER_REPLICATED, LEADERLESS],
  rules,
  protocol: 'raft',
  expects: ['password'],
  endpoints: {
    // The node reads thousands of values for each response.
    metrics: {
      path: '/metrics',
      parse: 'metrics',
      isSlow: true,
      intervalMs: 10_000,
      timeoutMs: 8000,
      maxBytes: EXPORTER_BYTES,
      okStatus: [200],
    },
    alive: { path: '/-/healthy', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
  },
  liveness: 'alive',
  fields: { metrics },
  groups: 'partition',
  termKind: 'epoch',
  leadership: 'controllers',
  // How long all controllers need to tell us about a new leader.
  electionTimeoutMs: 12_000,
  peerSilenceMs: 20_000,
};
