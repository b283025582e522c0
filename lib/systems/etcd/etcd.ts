import type { Endpoint } from '#lib/consensus/readings/adapter.ts';
import type { Rules } from '#lib/consensus/readings/rules.ts';
import { asHistogram } from '#lib/model/clusters/reading.ts';
import type { Histogram } from '#lib/model/clusters/reading.ts';

import { gauge, perSecond, rate } from '../key-charts.ts';
import type { System } from '../system.ts';
import { inspectionsWith } from './inspections.ts';

import { KUBERNETES } from './kubernetes.ts';
import { DB_SIZE, limits, QUOTA } from './limits.ts';
import { rules } from './rules.ts';
import { METRICS_STATES, STATUS_STATES } from './states.ts';

/**
 * Response of the maintenance service's `Status` call. `leader` is missing if the member knows no leader. Ids are
 * decimal here, but hexadecimal in metrics and statistics (etcd v3 API, grpc-gateway).
 */
const status: Rules = {
  memberId: { json: 'header.member_id' },
  otherId: { field: 'memberId', hex: 'write' },
  groupId: { json: 'header.cluster_id' },
  leader: { json: 'leader', map: { '0': null } },
  role: [
    { json: 'isLearner', map: { true: 'learner' }, mapDefault: null },
    { field: 'leader', eq: { field: 'memberId' }, map: { true: 'leader', false: 'follower' } },
    { field: 'memberId', map: { '~.*': 'candidate' } },
  ],
  nativeRole: { field: 'role', map: { candidate: 'no-leader' } },
  states: { table: STATUS_STATES },
  term: { json: 'raftTerm' },
  termText: { field: 'term' },
  commitIndex: { json: 'raftIndex' },
  appliedIndex: { json: 'raftAppliedIndex' },
  version: { json: 'version' },
  revision: { json: 'header.revision' },
  alarms: { strings: 'errors[*]', match: 'alarm:(\\w+)' },
  refusal: [
    { strings: 'errors[*]', match: 'alarm:(CORRUPT)', as: 'corrupt' },
    { strings: 'errors[*]', match: 'alarm:(NOSPACE)', as: 'quota' },
  ],
};

export const members: Rules = {
  members: {
    members: 'members[*]',
    fields: {
      id: { json: 'ID' },
      otherId: { json: 'ID', hex: 'write' },
      name: { json: 'name' },
      isLearner: { json: 'isLearner' },
      urls: { strings: 'clientURLs[*]' },
      peerUrls: { strings: 'peerURLs[*]' },
    },
  },
};

/** The mean of the durations that a histogram of seconds has gained; null: none. */
const meanMs = (before: Histogram | null, now: Histogram | null): number | null =>
  before === null || now === null || now.count <= before.count
    ? null
    : (1000 * (now.sum - before.sum)) / (now.count - before.count);

/** `/health` fails if the member can't get a request through the quorum, and while there is an alarm. */
export const serving: Rules = {
  isServing: { json: 'health', map: { true: true, false: false }, mapDefault: null },
};

export const metrics: Rules = {
  startedAt: { metric: 'process_start_time_seconds', scale: 1000 },
  pending: { metric: 'etcd_server_proposals_pending' },
  proposalsFailed: { metric: 'etcd_server_proposals_failed_total' },
  leaderChanges: { metric: 'etcd_server_leader_changes_seen_total' },
  fsync: { hist: 'etcd_disk_wal_fsync_duration_seconds' },
  syncMs: { derive: (now, before) => meanMs(asHistogram(before.fsync), asHistogram(now.fsync)) },
  backendCommit: { hist: 'etcd_disk_backend_commit_duration_seconds' },
  peers: {
    peers: { metric: 'etcd_network_active_peers', by: ['Remote', 'To'] },
    fields: {
      id: { metric: 'etcd_network_active_peers', label: 'Remote', hex: 'read' },
      up: { metric: 'etcd_network_active_peers', map: { '1': true, '0': false } },
      rtts: { hist: 'etcd_network_peer_round_trip_time_seconds' },
    },
  },
};

/** What the alerting rules and the charts need besides. */
const measures: Rules = {
  ...limits,
  version: { metric: 'etcd_server_version', label: 'server_version' },
  quorate_etcd_db_size_bytes: DB_SIZE,
  quorate_etcd_db_quota_bytes: QUOTA,
  quorate_etcd_proposals_committed: { metric: 'etcd_server_proposals_committed_total' },
  quorate_etcd_proposals_pending: { metric: 'etcd_server_proposals_pending' },
  quorate_etcd_proposals_failed_total: { metric: 'etcd_server_proposals_failed_total' },
  quorate_etcd_wal_fsync_duration_seconds: { hist: 'etcd_disk_wal_fsync_duration_seconds' },
};

/** Replication latency to each follower. Only the leader responds, and in 3.4 only with `--enable-v2`. */
const leaderStats: Rules = {
  peers: {
    peers: { json: 'followers[entries]' },
    fields: { id: { json: 'key', hex: 'read' }, rttMs: { json: 'value.latency.current', scale: 1000 } },
  },
};

/** Also for the endpoints that need no token, since they would otherwise get the password as a header. */
export const LOGIN = { tokenPath: '/v3/auth/authenticate' } as const;

export const MEMBER_LIST: Endpoint = {
  path: '/v3/cluster/member/list',
  ...LOGIN,
  body: '{"linearizable":false}',
  parse: 'json',
  intervalMs: 5000,
  calmMs: 15_000,
  timeoutMs: 2000,
  okStatus: [200],
};

/** etcd 3.4 and later. `/health` queries the whole cluster, so it doesn't show whether a single member is alive. */
export const etcd: System = {
  id: 'etcd',
  name: 'etcd',
  tried: 'etcd 3.4, 3.5, 3.6, 3.7',
  kubernetes: KUBERNETES,
  form: {
    writeGrant: 'etcdctl role grant-permission quorate write /quorate/write-check',
    servesMetrics: true,
  },
  charts: [
    gauge('chart.db-size', 'quorate_etcd_db_size_bytes', {
      unit: 'bytes',
      limit: 'quorate_etcd_db_quota_bytes',
    }),
    {
      title: 'chart.fsync',
      unit: 'seconds',
      query: (scope) =>
        `histogram_quantile(0.99, ${perSecond('rate', 'quorate_etcd_wal_fsync_duration_seconds_bucket', scope)})`,
    },
    {
      title: 'chart.proposals',
      // It is the commit index, which doesn't start from zero after a restart.
      query: (scope) => `${perSecond('deriv', 'quorate_etcd_proposals_committed', scope)} >= 0`,
    },
    gauge('chart.proposals-pending', 'quorate_etcd_proposals_pending'),
    rate('chart.proposals-failed', 'quorate_etcd_proposals_failed_total'),
  ],
  rules,
  protocol: 'raft',
  expects: ['token'],
  endpoints: {
    status: {
      path: '/v3/maintenance/status',
      ...LOGIN,
      body: '{}',
      parse: 'json',
      intervalMs: 500,
      calmMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
    },
    members: MEMBER_LIST,
    metrics: {
      path: '/metrics',
      ...LOGIN,
      parse: 'metrics',
      intervalMs: 5000,
      calmMs: 10_000,
      timeoutMs: 2000,
      okStatus: [200],
    },
    health: {
      path: '/health',
      ...LOGIN,
      parse: 'json',
      intervalMs: 10_000,
      calmMs: 30_000,
      timeoutMs: 2500,
      okStatus: [200, 503],
    },
    leaderStats: {
      path: '/v2/stats/leader',
      ...LOGIN,
      parse: 'json',
      intervalMs: 5000,
      calmMs: 15_000,
      timeoutMs: 1000,
      okStatus: [200],
      ofLeader: true,
    },
  },
  // The gateway's response to a request without a user name: `user name is empty`.
  deniedStatus: [400],
  wrongRoleText: 'not supported for learner',
  clients: { writers: 'any', roleWithoutWrites: 'learner', hasRead: true, write: 'own' },
  inspections: inspectionsWith(LOGIN),
  commands: {
    requests: 'etcdctl endpoint health --cluster',
    replication: 'etcdctl endpoint status --cluster',
    election: 'etcdctl endpoint status --cluster',
  },
  isProbedAtClientPort: true,
  liveness: 'status',
  fields: {
    status,
    members,
    metrics: { ...metrics, ...measures, states: { table: METRICS_STATES } },
    health: {
      ...serving,
      health: { json: 'health', map: { true: 'up', false: 'degraded' }, mapDefault: null },
    },
    leaderStats,
  },
  termKind: 'term',
  leadership: 'named',
  electionTimeoutMs: 1000,
  peerSilenceMs: 6000,
};
