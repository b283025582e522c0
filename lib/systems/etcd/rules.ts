import { STALL_SECONDS } from '#lib/consensus/view/log/latencies.ts';

import { limitRule } from '../limit-rule.ts';
import { alarmRule, MINUTES, systemRule } from '../system-rule.ts';

const FSYNCS = 'quorate_etcd_wal_fsync_duration_seconds_bucket';

/** A histogram of durations between 1 and 2 s. @param start its series, up to the label `le` */
const durations = (start: string): Record<string, string> => ({
  [`${start}, le="1"}`]: '0x80',
  [`${start}, le="2"}`]: '0+100x80',
  [`${start}, le="+Inf"}`]: '0+100x80',
});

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
  systemRule({
    name: 'etcdHighFsyncDurations',
    per: 'node',
    finding: ['slow-disk', 'disk-stalls'],
    measure: `histogram_quantile(0.99, rate(${FSYNCS}[5m])) > ${STALL_SECONDS}`,
    example: {
      series: durations(`${FSYNCS}{cluster="main", node="main-1"`),
      labels: { cluster: 'main', node: 'main-1' },
      value: '1.99s',
    },
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: 'The disk of {{ $labels.node }} is too slow for etcd.',
    description:
      'One in a hundred writes to its log takes {{ humanizeDuration $value }} or more. That delays all writes of {{ $labels.cluster }}, and may cause elections. Use a faster disk, or move other programs away from it.',
  }),
  systemRule({
    name: 'etcdGRPCRequestsSlow',
    per: 'instance',
    measure:
      'histogram_quantile(0.99, sum by (job, instance, grpc_method, le) (rate(grpc_server_handling_seconds_bucket{grpc_service="etcdserverpb.KV", grpc_type="unary"}[5m]))) > 0.15',
    example: {
      series: durations(
        'grpc_server_handling_seconds_bucket{job="etcd", instance="kv-1:2379", grpc_service="etcdserverpb.KV", grpc_method="Put", grpc_type="unary"',
      ),
      labels: { job: 'etcd', instance: 'kv-1:2379', grpc_method: 'Put' },
      value: '1.99s',
    },
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: 'Requests to {{ $labels.instance }} are slow.',
    description:
      'One in a hundred calls of {{ $labels.grpc_method }} takes {{ humanizeDuration $value }} or more. Check the disk and the network of this member, and whether clients read or write too much at once.',
  }),
];
