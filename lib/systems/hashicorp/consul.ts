import { COMMITS, gauge, LAG } from '../key-charts.ts';
import type { System } from '../system.ts';

import { agentRules, configurationRules } from './agent.ts';
import { consulInspections } from './inspections.ts';
import { CONSUL_PODS } from './kubernetes.ts';
import { consulRules } from './rules.ts';

/** With the default `raft_multiplier`. */
const ELECTION_TIMEOUT_MS = 5000;

/** Consul 1.7 and later, by the HTTP API of its servers. */
export const consul: System = {
  id: 'consul',
  name: 'Consul',
  tried: 'Consul 1.7',
  form: { writeGrant: 'key "quorate/write-check" { policy = "write" }' },
  kubernetes: CONSUL_PODS,
  charts: [
    COMMITS,
    LAG,
    gauge('chart.last-contact', 'quorate_raft_leader_last_contact_seconds', { unit: 'seconds' }),
  ],
  rules: consulRules,
  protocol: 'raft',
  expects: ['token'],
  endpoints: {
    agent: { path: '/v1/agent/self', parse: 'json', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
    // Each server has its own copy, so that it responds without a leader.
    configuration: {
      path: '/v1/operator/raft/configuration?stale',
      parse: 'json',
      intervalMs: 5000,
      timeoutMs: 2000,
      okStatus: [200],
    },
  },
  clients: { writers: 'any', hasRead: true, write: 'own' },
  inspections: consulInspections,
  commands: {
    requests: 'consul info',
    replication: 'consul operator raft list-peers -stale',
    election: 'consul operator raft list-peers -stale',
  },
  isProbedAtClientPort: true,
  liveness: 'agent',
  fields: {
    agent: {
      ...agentRules({
        raft: 'Stats.raft',
        product: 'Stats.consul',
        member: 'Member',
        group: 'Config.Datacenter',
        httpPort: 'DebugConfig.HTTPPort',
        httpsPort: 'DebugConfig.HTTPSPort',
        defaultPort: 8500,
        electionTimeoutMs: ELECTION_TIMEOUT_MS,
      }),
      // The score rises with each gossip probe that gets no answer at all, and falls with each success.
      isUnanswered: { json: 'Stats.serf_lan.health_score', map: { 0: false, 1: false }, mapDefault: true },
    },
    // A server gives that name to those that it doesn't know by gossip.
    configuration: configurationRules({ json: 'Node', map: { '(unknown)': null } }),
  },
  measures: ['lastContactMs'],
  termKind: 'term',
  leadership: 'named',
  electionTimeoutMs: ELECTION_TIMEOUT_MS,
  peerSilenceMs: ELECTION_TIMEOUT_MS + 1000,
};
