import type { Rules } from '#lib/consensus/readings/rules.ts';

import type { SeriesSource } from '../series-source.ts';
import type { System } from '../system.ts';

import { etcd, LOGIN, MEMBER_LIST, members, serving } from './etcd.ts';

const metrics: Rules<'quotaUsed'> = {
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
  quotaUsed: {
    derive: ({ quorate_etcd_db_size_bytes: size, quorate_etcd_db_quota_bytes: quota }) =>
      Number(quota) > 0 ? Number(size) / Number(quota) : null,
  },
  refusal: { derive: ({ quotaUsed }) => (Number(quotaUsed) >= 1 ? 'quota' : null) },
};

/** `/health` fails while there is an alarm. etcd 3.4 gives no reason. */
const health: Rules = {
  ...serving,
  alarms: [
    { json: 'reason', capture: String.raw`^ALARM (\w+)` },
    { json: 'health', map: { false: 'unhealthy' }, mapDefault: null },
  ],
  refusal: { field: 'alarms', map: { NOSPACE: 'quota', CORRUPT: 'corrupt' }, mapDefault: null },
};

/** etcd without its JSON gateway. Metrics contain neither the term nor the list of members. */
export const etcdByMetrics: System = {
  ...etcd,
  endpoints: {
    metrics: {
      path: '/metrics',
      ...LOGIN,
      parse: 'metrics',
      intervalMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
    },
    health: {
      path: '/health',
      ...LOGIN,
      parse: 'json',
      intervalMs: 5000,
      timeoutMs: 2500,
      okStatus: [200, 503],
    },
    // Only shows when the gateway is back.
    gateway: {
      path: '/v3/maintenance/status',
      ...LOGIN,
      body: '{}',
      parse: 'none',
      intervalMs: 30_000,
      timeoutMs: 1000,
      okStatus: [200, 400, 401, 403, 404],
    },
  },
  liveness: 'metrics',
  fields: { metrics, health },
  measures: ['quotaUsed'],
  leadership: 'newest-term',
};

/** Whether an error of `Status` shows a version that allows that call only to the role `root`. */
export const isForRootOnly = (error: string | null): boolean =>
  error?.includes('etcdserver: permission denied') === true;

/** Those versions still list their members for any user. */
export const etcdWithoutStatus: System = {
  ...etcdByMetrics,
  endpoints: { ...etcdByMetrics.endpoints, members: MEMBER_LIST },
  fields: { ...etcdByMetrics.fields, members },
};

/** Only newer versions have it. It counts how often an alarm was raised, so it may stay above 0 after `alarm disarm`. */
const raised = (alarm: string) =>
  ({ metric: 'etcd_debugging_server_alarms', labels: { alarm_type: alarm }, sum: true }) as const;

/** Stored series lack `/health`. The write that raises `NOSPACE` is refused, so the database may stay just below its quota. */
export const etcdSeries: SeriesSource<'noSpace' | 'corrupt'> = {
  id: 'etcd',
  system: etcdByMetrics,
  markers: ['etcd_server_is_leader'],
  labels: ['server_id', 'Local', 'Remote', 'alarm_type'],
  rules: {
    noSpace: raised('NOSPACE'),
    corrupt: raised('CORRUPT'),
    ...metrics,
    refusal: {
      derive: ({ quotaUsed, noSpace }) =>
        Number(quotaUsed) >= (Number(noSpace) > 0 ? 0.9 : 1) ? 'quota' : null,
    },
    alarms: {
      derive: ({ refusal, quotaUsed, noSpace, corrupt }) => {
        if (refusal !== null) return 'NOSPACE';
        if (Number(corrupt) > 0) return 'possibly CORRUPT';
        return Number(noSpace) > 0 || Number(quotaUsed) >= 0.99 ? 'possibly NOSPACE' : null;
      },
    },
    assumes: { const: 'alarms' },
  },
};
