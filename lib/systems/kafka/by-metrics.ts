import { votersIn } from '../series-source.ts';
import type { SeriesSource } from '../series-source.ts';

import { kafkaJmx } from './jmx.ts';

const raft = (name: string): string[] => [
  `kafka_server_raft_metrics_${name}`,
  `kafka_server_raftmetrics_${name}`,
];

/** Kafka with KRaft, by the JMX exporter. */
export const kafkaSeries: SeriesSource = {
  id: 'kafka-jmx',
  system: kafkaJmx,
  markers: raft('current_epoch'),
  labels: ['name', 'id'],
  clusterLabels: ['strimzi_io_cluster'],
  rules: {
    ...kafkaJmx.fields.metrics,
    // Scrapes are too far apart to compare positions in the log.
    commitIndex: [],
    lastIndex: [],
    appliedIndex: [],
    voterCount: raft('number_of_voters').map(votersIn),
    // Brokers may have a job of their own.
    isInconclusive: { field: 'role', eq: { const: 'observer' } },
    assumes: {
      derive: ({ role, voterCount }) => (role === 'leader' && voterCount === null ? 'scraped' : null),
    },
  },
};
