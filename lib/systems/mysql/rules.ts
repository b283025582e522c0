import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'MySQLGroupReplicationNotOnline',
      expr: 'quorate_member_role{role="candidate"} == 1 and on (cluster) quorate_cluster_info{system="mysql-group-replication"}',
      forMs: MINUTES,
      severity: 'critical',
      isWarningAmongPeers: true,
      summary: '{{ $labels.node }} runs, but isn’t an active member of its group.',
      description:
        'It has left {{ $labels.cluster }} or lost the majority, so it accepts no writes. Its error log says why. `START GROUP_REPLICATION` lets it join again.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="db", system="mysql-group-replication"}': '1x20',
        'quorate_member_role{cluster="db", node="db-1", role="candidate"}': '0 1x20',
        'quorate_member_role{cluster="db", node="db-2", role="candidate"}': '0x20',
        'quorate_member_role{cluster="kv", node="kv-1", role="candidate"}': '1x20',
      },
      quietAt: '1m',
      firesAt: '90s',
      labels: { cluster: 'db', node: 'db-1', role: 'candidate' },
    },
  ),
  tested(
    {
      name: 'MySQLGroupReplicationWritesOutside',
      expr: 'max by (cluster, node) (quorate_member_alarm{system="mysql-group-replication", alarm=~".*accepts writes outside of the group"}) == 1',
      forMs: MINUTES,
      severity: 'critical',
      summary: '{{ $labels.node }} accepts writes that {{ $labels.cluster }} doesn’t get.',
      description:
        'It isn’t in the group, but isn’t read-only either. Set `super_read_only = ON` before clients write to it, and let it join again.',
    },
    {
      series: {
        'quorate_member_alarm{cluster="db", node="db-1", system="mysql-group-replication", alarm="10.0.0.1:3306 accepts writes outside of the group"}':
          '1x20',
        'quorate_member_alarm{cluster="db", node="db-2", system="mysql-group-replication", alarm="10.0.0.2:3306 is a primary, but read-only"}':
          '1x20',
      },
      quietAt: '45s',
      firesAt: '75s',
      labels: { cluster: 'db', node: 'db-1' },
    },
  ),
  tested(
    {
      name: 'MySQLGroupReplicationLag',
      expr: 'quorate_member_applied_lag_seconds > 60 and on (cluster) quorate_cluster_info{system="mysql-group-replication"}',
      forMs: MINUTES,
      severity: 'warning',
      summary: '{{ $labels.node }} is behind its group.',
      description:
        'It hasn’t applied transactions from {{ humanizeDuration $value }} ago, so clients read old data there, and it would take long to become the primary. Check its disk and load.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="db", system="mysql-group-replication"}': '1x20',
        'quorate_member_applied_lag_seconds{cluster="db", node="db-1"}': '90x20',
        'quorate_member_applied_lag_seconds{cluster="kv", node="kv-1"}': '90x20',
      },
      quietAt: '45s',
      firesAt: '90s',
      labels: { cluster: 'db', node: 'db-1' },
      value: '1m 30s',
    },
  ),
];
