import type { JsonValue, MetricSample, Rules } from '#lib/consensus/readings/rules.ts';

import { CONSUMER_LAG, LEADERLESS, UNDER_REPLICATED } from '../key-charts.ts';
import type { System } from '../system.ts';

import { consumers, partitions } from './kafka.ts';
import { rules } from './rules.ts';

const LEADER = 'kafka_topic_partition_leader';
const REPLICAS = 'kafka_topic_partition_replicas';
const IN_SYNC = 'kafka_topic_partition_in_sync_replica';
const END = 'kafka_topic_partition_current_offset';
const MEMBERS = 'kafka_consumergroup_members';
const COMMITTED = 'kafka_consumergroup_current_offset';
const BROKERS = 'kafka_brokers';

/** As by Kafka's own protocol: see `consumer-groups.ts`. */
const MAX_GROUPS = 1000;
const MAX_OFFSETS = 10_000;

/** Exporters have several series for each partition, and large clusters have 100,000 of them. */
export const EXPORTER_BYTES = 16 * 2 ** 20;

const nameOf = ({ labels }: MetricSample): string => `${labels.topic}-${labels.partition}`;

/** Partitions and consumer groups in the form in which the rules for Kafka read them. */
const clusterIn = (samples: readonly MetricSample[]): JsonValue => {
  const by = Map.groupBy(samples, ({ labels }) => labels.__name__);
  const valuesOf = (metric: string): ReadonlyMap<string, number> =>
    new Map(by.get(metric)?.map((sample) => [nameOf(sample), sample.value]));
  const [leaders, inSync, ends] = [valuesOf(LEADER), valuesOf(IN_SYNC), valuesOf(END)];
  const members = new Map(by.get(MEMBERS)?.map(({ labels, value }) => [labels.consumergroup ?? '', value]));
  // Without a commit, it is -1.
  const committed = (by.get(COMMITTED) ?? []).filter(({ value }) => value >= 0).slice(0, MAX_OFFSETS);
  const offsets = Map.groupBy(committed, ({ labels }) => labels.consumergroup ?? '');
  return {
    brokers: by.get(BROKERS)?.[0]?.value ?? null,
    partitions: [...valuesOf(REPLICAS)].map(([id, replicas]) => ({
      id,
      leader: leaders.get(id) ?? null,
      replicas,
      inSync: inSync.get(id) ?? 0,
    })),
    total: members.size,
    silentBrokers: 0,
    consumerGroups: [...offsets].slice(0, MAX_GROUPS).map(([id, list]) => ({
      id,
      state: members.get(id) === 0 ? 'empty' : 'stable',
      members: members.get(id) ?? null,
      offsets: list.map((sample) => [nameOf(sample), sample.value, ends.get(nameOf(sample)) ?? null]),
    })),
  };
};

/** The start page, the only one that says what this is. */
const start: Rules = {
  role: { text: '<h1>(Kafka Exporter)</h1>', map: { '~.*': 'peer' } },
  unseen: { const: 'data' },
};

/** `kafka_exporter`: one process that reports on the whole cluster, where Quorate can't reach its brokers. */
export const kafkaExporter: System = {
  id: 'kafka-exporter',
  name: 'Kafka by kafka_exporter',
  tried: null,
  charts: [UNDER_REPLICATED, LEADERLESS, CONSUMER_LAG],
  rules,
  protocol: 'none',
  expects: ['password'],
  endpoints: {
    start: { path: '/', parse: 'text', intervalMs: 5000, timeoutMs: 1000, okStatus: [200] },
    alive: { path: '/healthz', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
    // It asks all brokers.
    cluster: {
      path: '/metrics',
      ofCluster: true,
      parse: { families: [LEADER, REPLICAS, IN_SYNC, END, MEMBERS, COMMITTED, BROKERS], toJson: clusterIn },
      intervalMs: 30_000,
      timeoutMs: 15_000,
      maxBytes: EXPORTER_BYTES,
      okStatus: [200],
    },
  },
  liveness: 'alive',
  fields: {
    start,
    cluster: {
      ...partitions,
      ...consumers,
      quorate_kafka_brokers: { json: 'brokers' },
      denial: {
        derive: ({ quorate_kafka_brokers: brokers }) =>
          Number(brokers) > 0 ? null : 'the exporter reaches no broker',
      },
    },
  },
  groups: 'partition',
  termKind: 'epoch',
  leadership: 'none',
  electionTimeoutMs: 5000,
  peerSilenceMs: 5000,
};
