import { alarmRule, lagRule, MINUTES, refusalRule, systemRule } from '../system-rule.ts';

export const rules = [
  lagRule('patroni', 60, {
    name: 'PatroniReplicationLag',
    summary: 'The replica {{ $labels.node }} is behind.',
    description:
      'It lacks changes from {{ humanizeDuration $value }} ago. Patroni doesn’t promote a replica that is further behind than `maximum_lag_on_failover`. Check its disk, its network, and long queries on it.',
  }),
  systemRule({
    name: 'PatroniTimelineBehind',
    per: 'node',
    state: 'state.patroni.old-timeline',
    measure:
      'max by (cluster) (quorate_patroni_timeline) - on (cluster) group_right () quorate_patroni_timeline > 0',
    example: {
      series: {
        'quorate_patroni_timeline{cluster="main", node="main-1"}': 2,
        'quorate_patroni_timeline{cluster="main", node="main-2"}': 3,
      },
    },
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: 'The replica {{ $labels.node }} doesn’t follow the current primary.',
    description:
      'It is still on an older timeline, although it says that it runs. It receives no changes, and can’t take over. The log of PostgreSQL says why. If its timeline has forked off, run `patronictl reinit` for it.',
  }),
  systemRule({
    name: 'PatroniNoSyncStandby',
    per: 'node',
    state: 'state.patroni.no-sync-standby',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.cluster }} has no synchronous standby.',
    description:
      'If {{ $labels.node }} fails now, the last transactions may be lost. With `synchronous_mode_strict`, writes are waiting. Bring a replica back, or check why none keeps up.',
  }),
  alarmRule('patroni', 'pause', 'cluster', {
    name: 'PatroniPaused',
    forMs: 30 * MINUTES,
    severity: 'warning',
    summary: 'Automatic failover of {{ $labels.cluster }} is off.',
    description:
      'Patroni has been paused for {for}. If the primary fails, no replica takes over. Run `patronictl resume` when the maintenance is over.',
  }),
  refusalRule('PatroniWritesRefused', 'patroni', ['replicas']),
];
