import { limitRule } from '../limit-rule.ts';
import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'ZooKeeperOutstandingRequests',
    per: 'node',
    measure: 'quorate_zookeeper_outstanding_requests > 100',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.node }} has too many requests in its queue.',
    description:
      '{{ $value }} requests have been waiting for {for}. Check whether its disk is slow, and which clients of {{ $labels.cluster }} send so many.',
  }),
  systemRule({
    name: 'ZooKeeperFollowersNotSynced',
    per: 'node',
    state: 'state.zookeeper.unsynced',
    measure:
      'quorate_zookeeper_learners - quorate_zookeeper_synced_followers - quorate_zookeeper_synced_observers > 0',
    example: {
      series: {
        'quorate_zookeeper_learners{cluster="main", node="main-1"}': 4,
        'quorate_zookeeper_synced_followers{cluster="main", node="main-1"}': 2,
        'quorate_zookeeper_synced_observers{cluster="main", node="main-1"}': 1,
      },
      value: '1',
    },
    inMaintenance: 'withheld',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: 'Members of {{ $labels.cluster }} don’t catch up with the leader.',
    description:
      '{{ $value }} are connected to {{ $labels.node }}, but not in sync. If a snapshot takes them too long, raise `initLimit`. Otherwise check their disks and network.',
  }),
  limitRule({
    name: 'ZooKeeperFileDescriptors',
    limit: 'file-descriptors',
    usedShare: 0.85,
    forMs: 5 * MINUTES,
  }),
];
