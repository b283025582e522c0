import { alarmRule, MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'MySQLGaleraNonPrimary',
    per: 'node',
    finding: ['disagrees'],
    system: 'galera',
    measure: 'quorate_member_role{role="candidate"} == 1',
    forMs: MINUTES,
    severity: 'critical',
    isWarningAmongPeers: true,
    summary: '{{ $labels.node }} isn’t in the primary component, so it rejects all queries.',
    description:
      'It has lost the majority of {{ $labels.cluster }}. Check its connection to the others. If no server is in the primary component any more, bootstrap the one with the newest data: `SET GLOBAL wsrep_provider_options="pc.bootstrap=YES"`.',
  }),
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
