import { limitRule } from '../limit-rule.ts';
import { refusalRule, tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'RedisFailoverStuck',
      expr: 'max by (cluster) (quorate_redis_master_objectively_down) == 1',
      forMs: MINUTES,
      severity: 'critical',
      summary: 'The master of {{ $labels.cluster }} is down, and no replica has replaced it.',
      description:
        'The Sentinels have agreed on this for {for}. Check whether a majority of them is up, and whether a replica may become the master (`replica-priority`). Or start the master again.',
    },
    {
      series: {
        'quorate_redis_master_objectively_down{cluster="cache", node="s-1"}': '0x4 1x20',
        'quorate_redis_master_objectively_down{cluster="cache", node="s-2"}': '0x24',
        'quorate_redis_master_objectively_down{cluster="other", node="t-1"}': '0x24',
      },
      quietAt: '2m',
      firesAt: '150s',
      labels: { cluster: 'cache' },
    },
  ),
  tested(
    {
      name: 'RedisReplicaLinkDown',
      expr: 'quorate_redis_master_link_up == 0',
      forMs: 2 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.node }} has lost its master.',
      description:
        'It has received no writes for {for}, so its data is getting old. Check its log, the network, and `masterauth`. If it starts over again and again, raise `repl-backlog-size` and the output buffer of replicas.',
    },
    {
      series: {
        'quorate_redis_master_link_up{cluster="cache", node="r-1"}': '1 0x20',
        'quorate_redis_master_link_up{cluster="cache", node="r-2"}': '1x20',
      },
      quietAt: '2m',
      firesAt: '150s',
      labels: { cluster: 'cache', node: 'r-1' },
    },
  ),
  tested(
    {
      name: 'RedisReplicationLag',
      expr: 'quorate_member_applied_lag_seconds > 30 and on (cluster) quorate_cluster_info{system="redis"}',
      forMs: MINUTES,
      severity: 'warning',
      summary: '{{ $labels.node }} is behind its master.',
      description:
        'It lacks writes from {{ humanizeDuration $value }} ago. If it became the master now, they would be lost. Check its network and load.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="cache", system="redis"}': '1x20',
        'quorate_member_applied_lag_seconds{cluster="cache", node="r-1"}': '45x20',
        'quorate_cluster_info{cluster="kv", system="etcd"}': '1x20',
        'quorate_member_applied_lag_seconds{cluster="kv", node="kv-1"}': '45x20',
      },
      quietAt: '45s',
      firesAt: '90s',
      labels: { cluster: 'cache', node: 'r-1' },
      value: '45s',
    },
  ),
  limitRule({ name: 'RedisMemoryHigh', limit: 'memory', usedShare: 0.9, forMs: 5 * MINUTES }),
  tested(
    {
      name: 'RedisDataLost',
      inMaintenance: 'sent',
      expr: 'quorate_redis_data_lost == 1',
      forMs: 0,
      severity: 'critical',
      summary: '{{ $labels.cluster }} has lost data in a restart of {{ $labels.node }}.',
      description:
        'The master came back with less than it had, and replicas copy their master. Restore a backup if you need the data. Turn on `appendonly`, or fail over before a restart. This alert ends after 15 minutes.',
    },
    {
      series: { 'quorate_redis_data_lost{cluster="cache", node="r-1"}': '0x4 1x20' },
      quietAt: '45s',
      firesAt: '2m',
      labels: { cluster: 'cache', node: 'r-1' },
    },
  ),
  refusalRule(
    'RedisWritesRefused',
    ['redis', 'redis-cluster'],
    ['replicas', 'memory', 'saving', 'loading', 'clusterdown', 'shard', 'slots'],
  ),
];
