import type { Rules } from '#lib/consensus/readings/rules.ts';

import { COMMITS, LAG } from '../key-charts.ts';
import type { System } from '../system.ts';

/** Role names in common implementations. */
const ROLES = {
  leader: 'leader',
  follower: 'follower',
  candidate: 'candidate',
  'pre-candidate': 'candidate',
  learner: 'learner',
} as const;

const statusRules = (termPath: string, textPath: string): Rules => ({
  nativeRole: { json: 'state' },
  role: { json: 'state', map: ROLES, mapDefault: 'unknown' },
  term: { json: termPath },
  termText: [{ json: textPath }, { field: 'term' }],
  leader: { json: 'leader' },
  commitIndex: { json: 'commitIndex' },
  appliedIndex: { json: 'appliedIndex' },
  firstIndex: { json: 'firstIndex' },
  lastIndex: { json: 'lastIndex' },
  lastTerm: { json: 'lastTerm' },
  logTerms: { strings: 'termStarts[*].term', isLong: true },
  logTermStarts: { strings: 'termStarts[*].index', isLong: true },
  voters: { strings: 'voters[*]' },
  learners: { strings: 'learners[*]' },
  pending: { json: 'pendingProposals' },
  incarnation: { json: 'incarnation' },
  startedAt: { json: 'startedAt' },
  machineUptimeMs: { json: 'machineUptimeMs' },
  longestPauseMs: { json: 'longestPauseMs' },
  syncMs: { json: 'syncMs' },
  storageError: { json: 'storageError' },
  limits: {
    resources: [{ resource: 'disk', free: { json: 'diskFreeBytes' }, allowed: { json: 'diskSizeBytes' } }],
  },
  peers: {
    peers: { json: 'peers[*]' },
    fields: {
      id: { json: 'id' },
      up: { json: 'up' },
      lastHeardMs: { json: 'lastHeardMs' },
      rttMs: { json: 'rttMs' },
    },
  },
});

/** The same fields from `raft_…` or `paxos_…` metrics, for members without a status endpoint. */
const metricRules = (prefix: string, term: string): Rules => ({
  nativeRole: { metric: `${prefix}_state`, where: 1, label: 'state' },
  role: { metric: `${prefix}_state`, where: 1, label: 'state', map: ROLES, mapDefault: 'unknown' },
  term: { metric: term },
  termText: { field: 'term' },
  leader: { metric: `${prefix}_leader_info`, where: 1, label: 'leader' },
  commitIndex: { metric: `${prefix}_commit_index` },
  appliedIndex: { metric: `${prefix}_applied_index` },
  lastIndex: { metric: `${prefix}_last_index` },
  pending: { metric: `${prefix}_proposals_pending` },
  startedAt: { metric: 'process_start_time_seconds', scale: 1000 },
  peers: {
    peers: { metric: `${prefix}_peer_up`, by: ['peer'] },
    fields: {
      id: { metric: `${prefix}_peer_up`, label: 'peer' },
      up: { metric: `${prefix}_peer_up`, map: { '1': true, '0': false } },
      lastHeardMs: { metric: `${prefix}_peer_last_heard_seconds`, scale: 1000 },
      rttMs: { metric: `${prefix}_peer_rtt_seconds`, scale: 1000 },
    },
  },
});

const ELECTION_TIMEOUT_MS = 2000;

const generic = (
  id: 'raft' | 'paxos',
  name: string,
  termKind: 'term' | 'ballot',
  term: string,
  termText: string,
  metric: string,
): System => ({
  id,
  name,
  form: { servesMetrics: true },
  charts: [COMMITS, LAG],
  protocol: id,
  expects: ['password', 'token'],
  endpoints: {
    heartbeat: { path: '/heartbeat', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200] },
    status: {
      path: '/status',
      parse: 'json',
      intervalMs: 500,
      calmMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
    },
    metrics: {
      path: '/metrics',
      parse: 'metrics',
      intervalMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
      insteadOf: 'status',
    },
  },
  clients: { writers: 'any', write: 'request' },
  liveness: 'heartbeat',
  fields: { status: statusRules(term, termText), metrics: metricRules(id, metric) },
  termKind,
  leadership: 'named',
  electionTimeoutMs: ELECTION_TIMEOUT_MS,
  // Members report a peer as down after an election timeout without messages.
  peerSilenceMs: ELECTION_TIMEOUT_MS,
});

/** Any Raft service with a JSON `/status` endpoint or `raft_…` metrics (Ongaro & Ousterhout, USENIX ATC 2014). */
export const raft = generic('raft', 'Raft', 'term', 'term', 'term', 'raft_term');

/**
 * Any Multi-Paxos service with a JSON `/status` endpoint or `paxos_…` metrics. A ballot combines a round and a node
 * id (Lamport, 2001).
 */
export const paxos = generic('paxos', 'Paxos', 'ballot', 'round', 'ballot', 'paxos_ballot_round');
