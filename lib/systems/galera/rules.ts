import { alarmRule, tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'MySQLGaleraNonPrimary',
      expr: 'quorate_member_role{role="candidate"} == 1 and on (cluster) quorate_cluster_info{system="galera"}',
      forMs: MINUTES,
      severity: 'critical',
      isWarningAmongPeers: true,
      summary: '{{ $labels.node }} isn’t in the primary component, so it rejects all queries.',
      description:
        'It has lost the majority of {{ $labels.cluster }}. Check its connection to the others. If no server is in the primary component any more, bootstrap the one with the newest data: `SET GLOBAL wsrep_provider_options="pc.bootstrap=YES"`.',
    },
    {
      series: {
        'quorate_cluster_info{cluster="db", system="galera"}': '1x20',
        'quorate_member_role{cluster="db", node="db-1", role="candidate"}': '0 1x20',
        'quorate_member_role{cluster="db", node="db-2", role="candidate"}': '0x20',
        'quorate_member_role{cluster="kv", node="kv-1", role="candidate"}': '1x20',
      },
      quietAt: '1m',
      firesAt: '90s',
      labels: { cluster: 'db', node: 'db-1', role: 'candidate' },
    },
  ),
  alarmRule('galera', 'not ready', 'node', {
    name: 'MySQLGaleraNotReady',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.node }} rejects queries, although it is in the primary component.',
    description: 'Check its log. It may be receiving a copy of all data, or have `wsrep_on` switched off.',
  }),
  alarmRule('galera', 'flow control', 'cluster', {
    name: 'MySQLGaleraFlowControl',
    forMs: 2 * MINUTES,
    severity: 'warning',
    summary: 'Writes to {{ $labels.cluster }} are paused most of the time.',
    description:
      'A server can’t keep up, so the others wait for it. It is the one with the longest `wsrep_local_recv_queue`. Check its disk and load, and split large transactions.',
  }),
];
