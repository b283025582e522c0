import { raftRules } from '../hashicorp/by-metrics.ts';
import type { SeriesSource } from '../series-source.ts';

import { vault } from './vault.ts';

/** Vault adds its own `cluster` label once a server has been active. The series without it keeps its last value. */
const gauge = (metric: string) => [
  { metric, labels: { exported_cluster: '.+' } },
  { metric, labels: { cluster: '.+' } },
  { metric },
];

/** The telemetry of Vault with integrated storage. */
export const vaultSeries: SeriesSource<'unsealed' | 'active'> = {
  id: 'vault',
  system: { ...vault, leadership: 'newest-term' },
  // A sealed server has it too, and its labels are only those of the target.
  markers: ['vault_runtime_num_goroutines'],
  labels: ['cluster', 'exported_cluster', 'peer_id'],
  rules: {
    // Shows when standbys pass scrapes on to the active server.
    memberId: { metric: 'vault_raft_storage_stats_term', label: 'peer_id' },
    unsealed: gauge('vault_core_unsealed'),
    active: gauge('vault_core_active'),
    isOut: { field: 'unsealed', eq: { const: 0 } },
    quorate_vault_sealed: { field: 'unsealed', map: { 0: 1, 1: 0 } },
    ...raftRules('vault', {
      isServer: { field: 'memberId' },
      leads: { field: 'active', map: { 0: null } },
      tolerance: { metric: 'vault_autopilot_failure_tolerance' },
    }),
    nativeRole: { field: 'role', map: { leader: 'active', '~.*': 'standby' } },
  },
};
