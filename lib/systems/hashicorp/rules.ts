import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

/** @param seconds far more than the usual interval between two messages, but less than followers tolerate */
const slowContact = (name: string, system: string, seconds: number): BuiltinRule =>
  tested(
    {
      name,
      expr: `avg_over_time(quorate_raft_leader_last_contact_seconds[5m]) > ${seconds} and on (cluster) quorate_cluster_info{system="${system}"}`,
      forMs: 5 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.node }} hears its leader too late.',
      description:
        'On average, the last message of the leader was {{ humanizeDuration $value }} old. A little later, {{ $labels.cluster }} elects another leader. Check the network between them, and the disk and CPU of the leader.',
    },
    {
      series: {
        [`quorate_cluster_info{cluster="main", system="${system}"}`]: '1x60',
        'quorate_raft_leader_last_contact_seconds{cluster="main", node="s-1"}': '3x60',
        'quorate_raft_leader_last_contact_seconds{cluster="main", node="s-2"}': '0.05x60',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { cluster: 'main', node: 's-1' },
      value: '3s',
    },
  );

export const consulRules = [slowContact('ConsulLeaderContactSlow', 'consul', 2)];

export const nomadRules = [
  slowContact('NomadLeaderContactSlow', 'nomad', 0.5),
  tested(
    {
      name: 'NomadBlockedEvaluations',
      isClusterless: true,
      expr: 'nomad_nomad_blocked_evals_total_blocked > 0',
      forMs: 15 * MINUTES,
      severity: 'warning',
      summary: 'Nomad can’t place some jobs.',
      description:
        'No client has had enough resources for {{ $value }} evaluations for {for}. `nomad eval list -status=blocked` lists them. Add clients, or let these jobs ask for less.',
    },
    {
      series: {
        'nomad_nomad_blocked_evals_total_blocked{job="nomad", instance="s-1:4646"}': '2x80',
        'nomad_nomad_blocked_evals_total_blocked{job="nomad", instance="s-2:4646"}': '0x80',
      },
      quietAt: '14m',
      firesAt: '16m',
      labels: { job: 'nomad', instance: 's-1:4646' },
      value: '2',
    },
  ),
];
