import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

import { sinceRise } from '../series-source.ts';
import type { SeriesSource } from '../series-source.ts';

import { consul } from './consul.ts';
import { nomad } from './nomad.ts';

/** A server without a leader starts an election at least this often. */
const ELECTION_MS = 20_000;

const ageOf = (value: FieldValue | undefined): number => (typeof value === 'number' ? value : Infinity);

/**
 * The role of a server by the metrics of HashiCorp's Raft library, which counts each change of the state. Gauges outlast
 * the role that set them, so these counters come first.
 */
export const raftRules = (
  prefix: string,
  given: Readonly<Record<'isServer' | 'leads' | 'tolerance', Rule | readonly Rule[]>>,
): Rules<'asCandidate' | 'asFollower' | 'asLeader'> => ({
  ...given,
  asCandidate: sinceRise(`${prefix}_raft_state_candidate`),
  asFollower: sinceRise(`${prefix}_raft_state_follower`),
  asLeader: sinceRise(`${prefix}_raft_state_leader`),
  role: {
    derive: ({ isServer, leads, asCandidate, asFollower, asLeader }) => {
      if (isServer === null) return null;
      if (ageOf(asCandidate) < Math.min(ELECTION_MS, ageOf(asFollower), ageOf(asLeader))) return 'candidate';
      const hasSteppedDown = ageOf(asFollower) < Math.min(ELECTION_MS, ageOf(asLeader));
      return leads === null || hasSteppedDown ? 'follower' : 'leader';
    },
  },
  isInconclusive: { field: 'role', eq: { const: 'follower' } },
  size: { derive: ({ role, tolerance }) => (role === 'leader' ? 2 * Number(tolerance) + 1 : null) },
  assumes: { const: 'scraped' },
});

const CONSUL_MARKERS = ['consul_raft_applied_index', 'consul_raft_thread_main_saturation_count'];

/** Consul's telemetry. Only a leader measures `lastContact`, whose quantiles cover the last seconds. */
export const consulSeries: SeriesSource = {
  id: 'consul',
  system: { ...consul, leadership: 'newest-term', measures: ['isServer'] },
  markers: CONSUL_MARKERS,
  // Clients have many metrics of servers, at 0. `consul_server_isLeader` is one of them.
  isMember: ({ value }) => value > 0,
  clusterLabels: ['datacenter', 'dc'],
  rules: raftRules('consul', {
    isServer: CONSUL_MARKERS.map((metric) => ({ metric })),
    // Without `disable_hostname`, the first one is always 0.
    leads: [{ metric: 'consul_server_isLeader', where: 1 }, { metric: 'consul_raft_leader_lastContact' }],
    tolerance: { metric: 'consul_autopilot_failure_tolerance' },
  }),
};

/** `consul_exporter` tells whether its agent knows a leader, but neither which one nor which agents are servers. */
export const consulExporterSeries: SeriesSource = {
  id: 'consul-exporter',
  system: { ...consul, leadership: 'none' },
  markers: ['consul_up'],
  clusterLabels: ['datacenter', 'dc'],
  isExporter: true,
  rules: {
    role: { metric: 'consul_raft_leader', map: { 1: 'peer', 0: 'candidate' } },
    nativeRole: { field: 'role', map: { peer: 'has-leader', candidate: 'no-leader' } },
    assumes: { const: 'leader' },
  },
};

/** Nomad's telemetry. */
export const nomadSeries: SeriesSource = {
  id: 'nomad',
  system: { ...nomad, leadership: 'newest-term', measures: ['isServer'] },
  markers: ['nomad_raft_appliedIndex'],
  clusterLabels: ['region'],
  rules: raftRules('nomad', {
    isServer: { metric: 'nomad_raft_appliedIndex' },
    leads: { metric: 'nomad_raft_leader_lastContact' },
    tolerance: { metric: 'nomad_nomad_autopilot_failure_tolerance' },
  }),
};
