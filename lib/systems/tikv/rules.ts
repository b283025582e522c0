import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'TiKVStoreDown',
    per: 'cluster',
    finding: ['alarm'],
    measure:
      'max by (cluster, alarm) (quorate_member_alarm{system="tikv", alarm=~"store .+ is (disconnected|down)"}) == 1',
    example: {
      series: {
        'quorate_member_alarm{cluster="main", system="tikv", alarm="store 10.0.1.2:20160 is disconnected"}': 1,
      },
      labels: { cluster: 'main', alarm: 'store 10.0.1.2:20160 is disconnected' },
    },
    worse:
      'label_replace(quorate_member_alarm{system="tikv", alarm=~"store .+ is down"}, "alarm", "$1 disconnected", "alarm", "(.+) down")',
    forMs: MINUTES,
    severity: 'warning',
    summary: 'A TiKV node of {{ $labels.cluster }} is down: {{ $labels.alarm }}.',
    description:
      'Its regions have one replica less. Half an hour after the last heartbeat, PD makes new ones on other nodes. Check the node and its log.',
  }),
  systemRule({
    name: 'TiKVRegionsWithoutLeader',
    per: 'instance',
    // TiKV counts a region only after `abnormal-leader-missing-duration`.
    measure: 'tikv_raftstore_leader_missing > 0',
    severity: 'critical',
    summary: 'Some data on {{ $labels.instance }} is unavailable.',
    description:
      '{{ $value }} regions have had no leader for a long time, by default ten minutes or more, because most of their replicas are down. Start the other TiKV nodes that hold them.',
  }),
];
