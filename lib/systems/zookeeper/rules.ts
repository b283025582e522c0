import { limitRule } from '../limit-rule.ts';
import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'ZooKeeperOutstandingRequests',
      expr: 'quorate_zookeeper_outstanding_requests > 100',
      forMs: 5 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.node }} has too many requests in its queue.',
      description:
        '{{ $value }} requests have been waiting for {for}. Check whether its disk is slow, and which clients of {{ $labels.cluster }} send so many.',
    },
    {
      series: {
        'quorate_zookeeper_outstanding_requests{cluster="locks", node="zk-1"}': '250x40',
        'quorate_zookeeper_outstanding_requests{cluster="locks", node="zk-2"}': '12x40',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { cluster: 'locks', node: 'zk-1' },
      value: '250',
    },
  ),
  tested(
    {
      name: 'ZooKeeperFollowersNotSynced',
      inMaintenance: 'withheld',
      // Only the leader reports these.
      expr: 'quorate_zookeeper_learners - quorate_zookeeper_synced_followers - quorate_zookeeper_synced_observers > 0',
      forMs: 5 * MINUTES,
      severity: 'warning',
      summary: 'Members of {{ $labels.cluster }} don’t catch up with the leader.',
      description:
        '{{ $value }} are connected to {{ $labels.node }}, but not in sync. If a snapshot takes them too long, raise `initLimit`. Otherwise check their disks and network.',
    },
    {
      series: {
        'quorate_zookeeper_learners{cluster="locks", node="zk-1"}': '4x40',
        'quorate_zookeeper_synced_followers{cluster="locks", node="zk-1"}': '2x40',
        'quorate_zookeeper_synced_observers{cluster="locks", node="zk-1"}': '1x40',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { cluster: 'locks', node: 'zk-1' },
      value: '1',
    },
  ),
  limitRule({
    name: 'ZooKeeperFileDescriptors',
    limit: 'file-descriptors',
    usedShare: 0.85,
    forMs: 5 * MINUTES,
  }),
];
