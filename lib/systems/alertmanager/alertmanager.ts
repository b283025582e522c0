import type { Rules } from '#lib/consensus/readings/rules.ts';

import { UNHEARD } from '../key-charts.ts';
import type { System } from '../system.ts';

import { rules } from './rules.ts';

/**
 * Response of `/api/v2/status`: the members that this one is connected to, with itself. One that has stopped disappears after
 * about six seconds, and has another name when it starts again.
 */
const status: Rules = {
  memberId: { json: 'cluster.name' },
  role: { json: 'cluster.name', map: { '~.*': 'peer' } },
  startedAt: { json: 'uptime', ms: 'time' },
  peers: {
    peers: { json: 'cluster.peers[*]' },
    fields: { id: { json: 'name' }, up: { const: true } },
  },
  denial: [
    { json: 'cluster.name', map: { '~.*': false } },
    { json: 'cluster.status', map: { '~.*': 'it isn’t in a cluster' } },
  ],
};

/** Alertmanager 0.15 and later, as a cluster. */
export const alertmanager: System = {
  id: 'alertmanager',
  name: 'Alertmanager',
  tried: 'Alertmanager 0.25',
  charts: [UNHEARD],
  rules,
  protocol: 'gossip',
  expects: ['password'],
  endpoints: {
    status: { path: '/api/v2/status', parse: 'json', intervalMs: 2000, timeoutMs: 1000, okStatus: [200] },
    alive: { path: '/-/healthy', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
  },
  liveness: 'alive',
  fields: { status },
  termKind: 'term',
  leadership: 'none',
  listsConnected: true,
  electionTimeoutMs: 5000,
  peerSilenceMs: 10_000,
};
