import type { Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';

import { gauge, MARGIN } from '../key-charts.ts';
import type { System } from '../system.ts';

import { rules } from './rules.ts';

/** Other checks, such as that for the flag `noout`, are usual during maintenance. */
const OF_REPLICAS = ['OSD_DOWN', 'PG_DEGRADED', 'PG_AVAILABILITY'];

/**
 * A monitor's own status: see `status.ts`. It doesn't name its leader, which needn't be the one with the lowest rank.
 * Epochs are odd during an election.
 */
const ping: Rules = {
  memberId: { json: 'name' },
  groupId: { json: 'fsid' },
  nativeRole: { json: 'state' },
  role: {
    json: 'state',
    map: { leader: 'leader', peon: 'follower', synchronizing: 'learner', '~probing|electing': 'candidate' },
    mapDefault: 'unknown',
  },
  // A monitor that has just started doesn't know the epoch.
  term: { json: 'epoch', map: { 0: null } },
  termText: { field: 'term' },
  alarms: { strings: 'checks[*]' },
  refusal: [
    { strings: 'checks[*]', match: '^(OSD|POOL)_FULL$', as: 'full' },
    { strings: 'checks[*]', match: '^(PG_AVAILABILITY)$', as: 'insync' },
  ],
  lacksReplicas: {
    derive: ({ role, alarms }) =>
      role === 'leader' ? isStrings(alarms) && alarms.some((check) => OF_REPLICAS.includes(check)) : null,
  },
  unseen: { const: 'data' },
  quorate_ceph_health_status: {
    json: 'health',
    map: { HEALTH_OK: 0, HEALTH_WARN: 1, HEALTH_ERR: 2 },
    mapDefault: null,
  },
  peers: {
    peers: { json: 'monitors[?isHeard!=null]' },
    fields: { id: { json: 'name' }, up: { json: 'isHeard' } },
  },
  members: {
    members: 'monitors[*]',
    fields: { id: { json: 'name' }, name: { json: 'name' }, urls: { json: 'address' } },
  },
};

/** Ceph's monitors, by version 1 of its own protocol. */
export const ceph: System = {
  id: 'ceph',
  name: 'Ceph',
  tried: 'Ceph 16',
  charts: [gauge('chart.health', 'quorate_ceph_health_status'), MARGIN],
  rules,
  protocol: 'paxos',
  endpoints: {
    ping: { protocol: 'ceph', request: 'ping', parse: 'json', intervalMs: 1000, timeoutMs: 1000 },
  },
  liveness: 'ping',
  fields: { ping },
  termKind: 'epoch',
  leadership: 'monitors',
  maintenanceAlarms: /^(MON_DOWN|MGR_DOWN|OSD_DOWN|OSD_HOST_DOWN|OSD_FLAGS|OSDMAP_FLAGS|PG_DEGRADED)$/,
  // Monitors follow a silent leader for ten seconds (twice `mon_lease`), and then wait five for all votes.
  electionTimeoutMs: 8000,
  peerSilenceMs: 15_000,
};
