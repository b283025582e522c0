import { alarmRule, lagRule, MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'MySQLGroupReplicationNotOnline',
    per: 'node',
    finding: ['disagrees'],
    system: 'mysql-group-replication',
    measure: 'quorate_member_role{role="candidate"} == 1',
    forMs: MINUTES,
    severity: 'critical',
    isWarningAmongPeers: true,
    summary: '{{ $labels.node }} runs, but isn’t an active member of its group.',
    description:
      'It has left {{ $labels.cluster }} or lost the majority, so it accepts no writes. Its error log says why. `START GROUP_REPLICATION` lets it join again.',
  }),
  alarmRule('mysql-group-replication', '.*accepts writes outside of the group', 'node', {
    name: 'MySQLGroupReplicationWritesOutside',
    forMs: MINUTES,
    severity: 'critical',
    summary: '{{ $labels.node }} accepts writes that {{ $labels.cluster }} doesn’t get.',
    description:
      'It isn’t in the group, but isn’t read-only either. Set `super_read_only = ON` before clients write to it, and let it join again.',
  }),
  lagRule('mysql-group-replication', 60, {
    name: 'MySQLGroupReplicationLag',
    summary: '{{ $labels.node }} is behind its group.',
    description:
      'It hasn’t applied transactions from {{ humanizeDuration $value }} ago, so clients read old data there, and it would take long to become the primary. Check its disk and load.',
  }),
];
