import type { Rules } from '#lib/consensus/rules.ts';

import type { System } from '../system.ts';

import { etcd } from './etcd.ts';

const metrics: Rules = {
  ...etcd.fields.metrics,
  otherId: { metric: 'etcd_server_id', label: 'server_id' },
  memberId: { field: 'otherId', hex: 'read' },
  role: [
    { metric: 'etcd_server_is_learner', where: 1, map: { 1: 'learner' } },
    { metric: 'etcd_server_has_leader', where: 0, map: { 0: 'candidate' } },
    { metric: 'etcd_server_is_leader', map: { 1: 'leader', 0: 'follower' } },
  ],
  nativeRole: { field: 'role', map: { candidate: 'no-leader' } },
  size: { metric: 'etcd_network_active_peers', sum: true, plus: 1 },
};

/** Metrics don't show alarms, but `/health` fails while there is one. etcd 3.4 gives no reason. */
const health: Rules = {
  alarms: [
    { json: 'reason', capture: String.raw`^ALARM (\w+)` },
    { json: 'health', map: { false: 'unhealthy' }, mapDefault: null },
  ],
};

/** etcd without its JSON gateway. Metrics contain neither the term nor the list of members. */
export const etcdByMetrics: System = {
  ...etcd,
  endpoints: {
    metrics: { path: '/metrics', parse: 'metrics', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
    health: { path: '/health', parse: 'json', intervalMs: 5000, timeoutMs: 2500, okStatus: [200, 503] },
    // Only shows when the gateway is back.
    gateway: {
      path: '/v3/maintenance/status',
      tokenPath: '/v3/auth/authenticate',
      body: '{}',
      parse: 'none',
      intervalMs: 30_000,
      timeoutMs: 1000,
      okStatus: [200, 400, 401, 403, 404],
    },
  },
  liveness: 'metrics',
  fields: { metrics, health },
  leadership: 'newest-term',
};
