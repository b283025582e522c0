import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

import { MINUTES, systemRule } from '../system-rule.ts';

/** @param seconds far more than the usual interval between two messages, but less than followers tolerate */
const slowContact = (name: string, system: string, seconds: number): BuiltinRule =>
  systemRule({
    name,
    per: 'node',
    system,
    measure: `avg_over_time(quorate_raft_leader_last_contact_seconds[5m]) > ${seconds}`,
    example: {
      series: { 'quorate_raft_leader_last_contact_seconds{cluster="main", node="main-1"}': 3 },
      value: '3s',
    },
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.node }} hears its leader too late.',
    description:
      'On average, the last message of the leader was {{ humanizeDuration $value }} old. A little later, {{ $labels.cluster }} elects another leader. Check the network between them, and the disk and CPU of the leader.',
  });

export const consulRules = [slowContact('ConsulLeaderContactSlow', 'consul', 2)];

export const nomadRules = [
  slowContact('NomadLeaderContactSlow', 'nomad', 0.5),
  systemRule({
    name: 'NomadBlockedEvaluations',
    per: 'instance',
    measure: 'nomad_nomad_blocked_evals_total_blocked > 0',
    isClusterless: true,
    forMs: 15 * MINUTES,
    severity: 'warning',
    summary: 'Nomad can’t place some jobs.',
    description:
      'No client has had enough resources for {{ $value }} evaluations for {for}. `nomad eval list -status=blocked` lists them. Add clients, or let these jobs ask for less.',
  }),
];
