import { alarmRule, refusalRule, tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'PatroniReplicationLag',
      expr: 'quorate_member_applied_lag_seconds > 60 and on (cluster) quorate_cluster_info{system="patroni"}',
      forMs: MINUTES,
      severity: 'warning',
      summary: 'The replica {{ $labels.node }} is behind.',
      description:
        'It lacks changes from {{ humanizeDuration $value }} ago. Patroni doesn’t promote a replica that is further behind than `maximum_lag_on_failover`. Check its disk, its network, and long queries on it.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="orders", system="patroni"}': '1x20',
        'quorate_member_applied_lag_seconds{cluster="orders", node="pg-2"}': '90x20',
        'quorate_member_applied_lag_seconds{cluster="orders", node="pg-3"}': '2x20',
        'quorate_member_applied_lag_seconds{cluster="kv", node="kv-1"}': '90x20',
      },
      quietAt: '45s',
      firesAt: '90s',
      labels: { cluster: 'orders', node: 'pg-2' },
      value: '1m 30s',
    },
  ),
  tested(
    {
      name: 'PatroniTimelineBehind',
      expr: 'max by (cluster) (quorate_patroni_timeline) - on (cluster) group_right () quorate_patroni_timeline > 0',
      forMs: 5 * MINUTES,
      severity: 'warning',
      summary: 'The replica {{ $labels.node }} doesn’t follow the current primary.',
      description:
        'It is still on an older timeline, although it says that it runs. It receives no changes, and can’t take over. Run `patronictl reinit` for it.',
    },
    {
      series: {
        'quorate_patroni_timeline{cluster="orders", node="pg-1"}': '2x30',
        'quorate_patroni_timeline{cluster="orders", node="pg-2"}': '3x30',
        'quorate_patroni_timeline{cluster="orders", node="pg-3"}': '2 3x29',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { cluster: 'orders', node: 'pg-1' },
    },
  ),
  tested(
    {
      name: 'PatroniNoSyncStandby',
      // Only the primary knows its standbys.
      expr: 'quorate_patroni_sync_standbys == 0 and on (cluster, node) quorate_member_role{role="leader"} == 1 and on (cluster, node) quorate_patroni_synchronous_mode == 1',
      forMs: 5 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.cluster }} has no synchronous standby.',
      description:
        'If {{ $labels.node }} fails now, the last transactions may be lost. With `synchronous_mode_strict`, writes are waiting. Bring a replica back, or check why none keeps up.',
    },
    {
      series: {
        'quorate_patroni_sync_standbys{cluster="orders", node="pg-1"}': '1 0x30',
        'quorate_patroni_sync_standbys{cluster="orders", node="pg-2"}': '0x30',
        'quorate_member_role{cluster="orders", node="pg-1", role="leader"}': '1x30',
        'quorate_member_role{cluster="orders", node="pg-2", role="leader"}': '0x30',
        'quorate_patroni_synchronous_mode{cluster="orders", node="pg-1"}': '1x30',
        'quorate_patroni_synchronous_mode{cluster="orders", node="pg-2"}': '1x30',
        'quorate_patroni_sync_standbys{cluster="asynchronous", node="a-1"}': '0x30',
        'quorate_member_role{cluster="asynchronous", node="a-1", role="leader"}': '1x30',
        'quorate_patroni_synchronous_mode{cluster="asynchronous", node="a-1"}': '0x30',
      },
      quietAt: '5m',
      firesAt: '6m',
      labels: { cluster: 'orders', node: 'pg-1' },
    },
  ),
  alarmRule('patroni', 'pause', 'cluster', {
    name: 'PatroniPaused',
    forMs: 30 * MINUTES,
    severity: 'warning',
    summary: 'Automatic failover of {{ $labels.cluster }} is off.',
    description:
      'Patroni has been paused for {for}. If the primary fails, no replica takes over. Run `patronictl resume` when the maintenance is over.',
  }),
  refusalRule('PatroniWritesRefused', ['patroni'], ['replicas']),
];
