import { MINUTES, systemRule } from '../system-rule.ts';

/** The rules for all systems cover partitions without a leader or below `min.insync.replicas`, and late consumers. */
export const rules = [
  systemRule({
    name: 'KafkaUncleanLeaderElection',
    per: 'cluster',
    finding: ['records-lost'],
    system: 'kafka.*',
    measure: 'increase(quorate_cluster_unclean_elections_total[15m]) > 0',
    example: {
      series: {
        'quorate_cluster_unclean_elections_total{cluster="main"}': '0 1x10',
      },
    },
    severity: 'critical',
    summary: 'Partitions of {{ $labels.cluster }} have probably lost records.',
    description:
      'Their new leaders weren’t in sync. The event in the timeline names them. Send the missing records again if you can, and set `unclean.leader.election.enable` to `false`.',
  }),
  systemRule({
    name: 'KafkaUnderReplicatedPartitions',
    per: 'cluster',
    finding: ['groups-behind'],
    system: 'kafka.*',
    measure: 'quorate_cluster_groups_under_replicated > 0',
    inMaintenance: 'withheld',
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: 'Partitions of {{ $labels.cluster }} lack replicas.',
    description:
      '{{ $value }} have had fewer replicas in sync than they should for {for}. Check whether a broker is down, has a full or slow disk, or a slow network.',
  }),
  systemRule({
    name: 'KafkaConsumerLagGrowing',
    per: 'cluster',
    measure:
      'quorate_consumer_group_lag_seconds > 120 and deriv(quorate_consumer_group_lag_seconds[15m]) > 0.1',
    example: {
      series: {
        'quorate_consumer_group_lag_seconds{cluster="events", group="billing"}': '100+5x100',
        'quorate_consumer_group_lag_seconds{cluster="events", group="search"}': '300x100',
      },
      firesAt: '15m',
      value: '6m 40s',
    },
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: 'Consumer group {{ $labels.group }} of {{ $labels.cluster }} falls further and further behind.',
    description:
      'It reads more slowly than records are written, and is already {{ humanizeDuration $value }} behind. Check its consumers for errors, add some, or add partitions.',
  }),
  systemRule({
    name: 'KafkaOfflineLogDirectory',
    per: 'instance',
    measure:
      'kafka_log_logmanager_offlinelogdirectorycount > 0 or max by (cluster) (quorate_cluster_finding{kind="log-offline"}) == 1',
    example: {
      series: {
        'kafka_log_logmanager_offlinelogdirectorycount{job="kafka", instance="b-1:7071"}': 1,
      },
    },
    isOfMembers: true,
    forMs: MINUTES,
    severity: 'warning',
    summary: 'A disk of {{ or $labels.instance $labels.cluster }} has failed.',
    description:
      'The broker goes on without it, so all partitions on it have lost a replica. Its log names the directory. Replace the disk, and restart the broker.',
  }),
  systemRule({
    name: 'KafkaBrokersMissing',
    per: 'node',
    measure: 'max_over_time(quorate_kafka_brokers[1h]) - quorate_kafka_brokers > 0',
    example: {
      series: {
        'quorate_kafka_brokers{cluster="events", node="exporter"}': '3 2x20',
      },
      value: '1',
    },
    forMs: 2 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.cluster }} has fewer brokers than before.',
    description:
      '{{ $value }} of them have disappeared from its metadata within the last hour. Partitions on them have lost a replica. Check whether they run and reach the controllers.',
  }),
];
