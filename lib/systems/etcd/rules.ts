import { limitRule } from '../limit-rule.ts';
import { alarmRule, tested } from '../tested-rule.ts';

const MINUTES = 60_000;

/** Named after the rules that etcd publishes, as far as it has the same ones. */
export const rules = [
  alarmRule('etcd', 'NOSPACE', 'cluster', {
    name: 'etcdNoSpace',
    severity: 'critical',
    summary: '{{ $labels.cluster }} accepts no writes: its database is full.',
    description:
      'The database has reached its quota. Compact and defragment it, or raise `--quota-backend-bytes`. Then run `etcdctl alarm disarm`.',
  }),
  alarmRule('etcd', 'CORRUPT', 'cluster', {
    name: 'etcdCorrupt',
    severity: 'critical',
    summary: 'Members of {{ $labels.cluster }} have different data.',
    description:
      'etcd has found a member whose data differs from that of the others. Find it in their logs, remove it from the cluster, and add it again with an empty data directory.',
  }),
  limitRule({ name: 'etcdDatabaseQuotaLowSpace', limit: 'quota', usedShare: 0.8, forMs: 10 * MINUTES }),
  tested(
    {
      name: 'etcdHighFsyncDurations',
      expr: 'histogram_quantile(0.99, rate(quorate_etcd_wal_fsync_duration_seconds_bucket[5m])) > 0.5',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary: 'The disk of {{ $labels.node }} is too slow for etcd.',
      description:
        'One in a hundred writes to its log takes {{ humanizeDuration $value }} or more. That delays all writes of {{ $labels.cluster }}, and may cause elections. Use a faster disk, or move other programs away from it.',
    },
    {
      series: {
        'quorate_etcd_wal_fsync_duration_seconds_bucket{cluster="kv", node="kv-1", le="0.512"}': '0x80',
        'quorate_etcd_wal_fsync_duration_seconds_bucket{cluster="kv", node="kv-1", le="1.024"}': '0+100x80',
        'quorate_etcd_wal_fsync_duration_seconds_bucket{cluster="kv", node="kv-1", le="+Inf"}': '0+100x80',
        'quorate_etcd_wal_fsync_duration_seconds_bucket{cluster="kv", node="kv-2", le="0.008"}': '0+100x80',
        'quorate_etcd_wal_fsync_duration_seconds_bucket{cluster="kv", node="kv-2", le="+Inf"}': '0+100x80',
      },
      quietAt: '9m',
      firesAt: '12m',
      labels: { cluster: 'kv', node: 'kv-1' },
      value: '1.019s',
    },
  ),
  tested(
    {
      name: 'etcdGRPCRequestsSlow',
      expr: 'histogram_quantile(0.99, sum by (job, instance, grpc_method, le) (rate(grpc_server_handling_seconds_bucket{grpc_service="etcdserverpb.KV", grpc_type="unary"}[5m]))) > 0.15',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary: 'Requests to {{ $labels.instance }} are slow.',
      description:
        'One in a hundred calls of {{ $labels.grpc_method }} takes {{ humanizeDuration $value }} or more. Check the disk and the network of this member, and whether clients read or write too much at once.',
    },
    {
      series: {
        'grpc_server_handling_seconds_bucket{job="etcd", instance="kv-1:2379", grpc_service="etcdserverpb.KV", grpc_method="Put", grpc_type="unary", le="0.1"}':
          '0x80',
        'grpc_server_handling_seconds_bucket{job="etcd", instance="kv-1:2379", grpc_service="etcdserverpb.KV", grpc_method="Put", grpc_type="unary", le="0.25"}':
          '0+100x80',
        'grpc_server_handling_seconds_bucket{job="etcd", instance="kv-1:2379", grpc_service="etcdserverpb.KV", grpc_method="Put", grpc_type="unary", le="+Inf"}':
          '0+100x80',
      },
      quietAt: '9m',
      firesAt: '12m',
      labels: { job: 'etcd', instance: 'kv-1:2379', grpc_method: 'Put' },
      value: '248.5ms',
    },
  ),
];
