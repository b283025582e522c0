import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

/** The rules for all systems cover partitions without a leader or below `min.insync.replicas`, and late consumers. */
export const rules = [
  tested(
    {
      name: 'KafkaUncleanLeaderElection',
      expr: 'increase(quorate_cluster_unclean_elections_total[15m]) > 0 and on (cluster) quorate_cluster_info{system=~"kafka.*"}',
      severity: 'critical',
      summary: 'Partitions of {{ $labels.cluster }} have probably lost records.',
      description:
        'Their new leaders weren’t in sync. The event in the timeline names them. Send the missing records again if you can, and set `unclean.leader.election.enable` to `false`.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="events", system="kafka"}': '1x20',
        'quorate_cluster_unclean_elections_total{cluster="events"}': '0x10 1x10',
        'quorate_cluster_info{cluster="calm", system="kafka"}': '1x20',
        'quorate_cluster_unclean_elections_total{cluster="calm"}': '3x20',
      },
      quietAt: '2m',
      firesAt: '4m',
      labels: { cluster: 'events' },
    },
  ),
  tested(
    {
      name: 'KafkaUnderReplicatedPartitions',
      inMaintenance: 'withheld',
      expr: 'quorate_cluster_groups_under_replicated > 0 and on (cluster) quorate_cluster_info{system=~"kafka.*"}',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary: 'Partitions of {{ $labels.cluster }} lack replicas.',
      description:
        '{{ $value }} have had fewer replicas in sync than they should for {for}. Check whether a broker is down, has a full or slow disk, or a slow network.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="events", system="kafka"}': '1x60',
        'quorate_cluster_groups_under_replicated{cluster="events"}': '12x60',
        'quorate_cluster_info{cluster="calm", system="kafka"}': '1x60',
        'quorate_cluster_groups_under_replicated{cluster="calm"}': '0x60',
      },
      quietAt: '9m',
      firesAt: '11m',
      labels: { cluster: 'events' },
      value: '12',
    },
  ),
  tested(
    {
      name: 'KafkaConsumerLagGrowing',
      expr: 'quorate_consumer_group_lag_seconds > 120 and deriv(quorate_consumer_group_lag_seconds[15m]) > 0.1',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary:
        'Consumer group {{ $labels.group }} of {{ $labels.cluster }} falls further and further behind.',
      description:
        'It reads more slowly than records are written, and is already {{ humanizeDuration $value }} behind. Check its consumers for errors, add some, or add partitions.',
    },
    {
      series: {
        'quorate_consumer_group_lag_seconds{cluster="events", group="billing"}': '100+5x100',
        'quorate_consumer_group_lag_seconds{cluster="events", group="search"}': '300x100',
      },
      quietAt: '8m',
      firesAt: '15m',
      labels: { cluster: 'events', group: 'billing' },
      value: '6m 40s',
    },
  ),
  tested(
    {
      name: 'KafkaOfflineLogDirectory',
      isOfMembers: true,
      expr: 'kafka_log_logmanager_offlinelogdirectorycount > 0 or max by (cluster) (quorate_cluster_finding{kind="log-offline"}) == 1',
      forMs: MINUTES,
      severity: 'warning',
      summary: 'A disk of {{ or $labels.instance $labels.cluster }} has failed.',
      description:
        'The broker goes on without it, so all partitions on it have lost a replica. Its log names the directory. Replace the disk, and restart the broker.',
    },
    {
      series: {
        'kafka_log_logmanager_offlinelogdirectorycount{job="kafka", instance="b-1:7071"}': '0 1x20',
        'kafka_log_logmanager_offlinelogdirectorycount{job="kafka", instance="b-2:7071"}': '0x20',
      },
      quietAt: '1m',
      firesAt: '90s',
      labels: { job: 'kafka', instance: 'b-1:7071' },
    },
  ),
  tested(
    {
      name: 'KafkaBrokersMissing',
      expr: 'max_over_time(quorate_kafka_brokers[1h]) - quorate_kafka_brokers > 0',
      forMs: 2 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.cluster }} has fewer brokers than before.',
      description:
        '{{ $value }} of them have disappeared from its metadata within the last hour. Partitions on them have lost a replica. Check whether they run and reach the controllers.',
    },
    {
      series: {
        'quorate_kafka_brokers{cluster="events", node="exporter"}': '3x4 2x20',
        'quorate_kafka_brokers{cluster="calm", node="exporter"}': '3x24',
      },
      quietAt: '2m',
      firesAt: '4m',
      labels: { cluster: 'events', node: 'exporter' },
      value: '1',
    },
  ),
];
