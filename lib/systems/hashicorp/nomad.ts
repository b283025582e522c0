import { COMMITS, gauge, LAG } from '../key-charts.ts';
import type { System } from '../system.ts';

import { agentRules, configurationRules, peersRules } from './agent.ts';
import { nomadInspections } from './inspections.ts';
import { nomadRules } from './rules.ts';
import { SCHEDULER_STATES } from './states.ts';

const SELDOM = { parse: 'json', intervalMs: 5000, timeoutMs: 2000, okStatus: [200] } as const;
const ELECTION_TIMEOUT_MS = 1000;

/** Nomad 1.4 and later, by the HTTP API of its servers. */
export const nomad: System<'raftServers'> = {
  id: 'nomad',
  name: 'Nomad',
  tried: 'Nomad 1.11',
  form: {
    writeGrant:
      'namespace "default" {\n  variables {\n    path "quorate/write-check" { capabilities = ["write"] }\n  }\n}',
  },
  charts: [
    COMMITS,
    LAG,
    gauge('chart.last-contact', 'quorate_raft_leader_last_contact_seconds', { unit: 'seconds' }),
  ],
  rules: nomadRules,
  protocol: 'raft',
  expects: ['token'],
  endpoints: {
    agent: { path: '/v1/agent/self', parse: 'json', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
    // Each server has its own copy, so that it responds without a leader. With ACLs, only a management token may read it.
    configuration: { ...SELDOM, path: '/v1/operator/raft/configuration?stale', optional: true },
    peers: { ...SELDOM, path: '/v1/status/peers?stale' },
    scheduler: {
      ...SELDOM,
      path: '/v1/operator/scheduler/configuration?stale',
      // A short pause must be seen to end before it raises an alert.
      intervalMs: 8000,
      ofCluster: true,
      optional: true,
    },
  },
  clients: { writers: 'any', hasRead: true, write: 'own' },
  inspections: nomadInspections,
  commands: {
    requests: 'nomad agent-info',
    replication: 'nomad operator raft list-peers -stale',
    election: 'nomad operator raft list-peers -stale',
  },
  isProbedAtClientPort: true,
  liveness: 'agent',
  fields: {
    agent: {
      ...agentRules({
        raft: 'stats.raft',
        product: 'stats.nomad',
        member: 'member',
        group: 'member.Tags.region',
        httpPort: 'config.Ports.HTTP',
        httpsPort: 'config.Ports.HTTP',
        defaultPort: 4646,
        electionTimeoutMs: ELECTION_TIMEOUT_MS,
      }),
      raftServers: { json: 'stats.raft.latest_configuration' },
    },
    // Without the region, which is the last part.
    configuration: configurationRules({ json: 'Node', capture: String.raw`^(.+)\.[^.]+$` }),
    peers: peersRules,
    scheduler: { states: { table: SCHEDULER_STATES } },
  },
  measures: ['lastContactMs'],
  termKind: 'term',
  leadership: 'named',
  electionTimeoutMs: ELECTION_TIMEOUT_MS,
  peerSilenceMs: ELECTION_TIMEOUT_MS + 1000,
};
