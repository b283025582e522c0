import type { Rules } from '#lib/consensus/readings/rules.ts';

import { MARGIN } from '../key-charts.ts';
import type { System } from '../system.ts';

const STATUS = 'leader_election_master_status';

/** A process may take part in several elections. It is active if it holds any of the leases. */
const metrics: Rules = {
  role: [
    { metric: STATUS, where: 1, map: { 1: 'leader' } },
    { metric: STATUS, map: { 0: 'follower' } },
  ],
  nativeRole: { field: 'role', map: { leader: 'active', follower: 'standby' } },
  startedAt: { metric: 'process_start_time_seconds', scale: 1000 },
  standby: { field: 'role', map: { follower: 'ready' }, mapDefault: null },
};

/**
 * The scheduler, the controller manager, and every other controller of Kubernetes of which one instance is active: the one
 * that holds a lease.
 */
export const kubernetesControllers: System = {
  id: 'kubernetes-controllers',
  name: 'Kubernetes controllers',
  tried: 'Kubernetes 1.34',
  form: { servesMetrics: true, needsStore: true },
  charts: [MARGIN],
  protocol: 'lease',
  expects: ['token'],
  endpoints: {
    metrics: { path: '/metrics', parse: 'metrics', intervalMs: 2000, timeoutMs: 1000, okStatus: [200] },
    // Includes the lease: 500 if an instance can't renew it, but goes on. Operators have it at another port, and their
    // 404 is a heartbeat too.
    healthz: {
      path: '/healthz',
      parse: 'none',
      intervalMs: 1000,
      timeoutMs: 1000,
      okStatus: [200, 404, 500],
    },
  },
  liveness: 'healthz',
  fields: { metrics },
  termKind: 'term',
  leadership: 'lease',
  // Others may take the lease after 15 s.
  electionTimeoutMs: 15_000,
  peerSilenceMs: 15_000,
};
