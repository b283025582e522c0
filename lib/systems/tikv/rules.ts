import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'TiKVStoreDown',
      worse:
        'label_replace(quorate_member_alarm{system="tikv", alarm=~"store .+ is down"}, "alarm", "$1 disconnected", "alarm", "(.+) down")',
      expr: 'max by (cluster, alarm) (quorate_member_alarm{system="tikv", alarm=~"store .+ is (disconnected|down)"}) == 1',
      forMs: MINUTES,
      severity: 'warning',
      summary: 'A TiKV node of {{ $labels.cluster }} is down: {{ $labels.alarm }}.',
      description:
        'Its regions have one replica less. Half an hour after the last heartbeat, PD makes new ones on other nodes. Check the node and its log.',
    },
    {
      series: {
        'quorate_member_alarm{cluster="kv", node="pd-1", system="tikv", alarm="store 10.0.1.2:20160 is disconnected"}':
          '1x20',
        'quorate_member_alarm{cluster="kv", node="pd-1", system="tikv", alarm="some regions have a replica that is down"}':
          '1x20',
      },
      quietAt: '45s',
      firesAt: '75s',
      labels: { cluster: 'kv', alarm: 'store 10.0.1.2:20160 is disconnected' },
    },
  ),
  tested(
    {
      name: 'TiKVRegionsWithoutLeader',
      // TiKV counts a region only after `abnormal-leader-missing-duration`.
      expr: 'tikv_raftstore_leader_missing > 0',
      severity: 'critical',
      summary: 'Some data on {{ $labels.instance }} is unavailable.',
      description:
        '{{ $value }} regions have had no leader for a long time, by default ten minutes or more, because most of their replicas are down. Start the other TiKV nodes that hold them.',
    },
    {
      series: {
        'tikv_raftstore_leader_missing{job="tikv", instance="kv-1:20180"}': '0x7 7x13',
        'tikv_raftstore_leader_missing{job="tikv", instance="kv-2:20180"}': '0x20',
      },
      quietAt: '105s',
      firesAt: '150s',
      labels: { job: 'tikv', instance: 'kv-1:20180' },
      value: '7',
    },
  ),
];
