import { z } from 'zod';

import type { HttpRequest, RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { MetricSample } from '#lib/consensus/readings/rules.ts';

import { propertiesOf, Row, settingsOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';

type Login = Pick<HttpRequest, 'tokenPath'>;

const NUMBERS = [
  'etcd_server_proposals_pending',
  'etcd_server_proposals_failed_total',
  'etcd_server_slow_apply_total',
  'etcd_server_heartbeat_send_failures_total',
  'etcd_mvcc_db_total_size_in_bytes',
  'etcd_mvcc_db_total_size_in_use_in_bytes',
  'etcd_debugging_mvcc_watcher_total',
  'process_open_fds',
  'process_max_fds',
];

/** etcd has no request for its settings, but its metrics have these. */
const SETTINGS: Readonly<Record<string, string>> = {
  etcd_server_quota_backend_bytes: 'quota-backend-bytes',
  process_max_fds: 'max-open-files',
};

const metrics = (
  login: Login,
  families: readonly string[],
  nameOf = (name: string): string => name,
): RequestKind => ({
  path: '/metrics',
  ...login,
  okStatus: [200],
  parse: {
    families,
    toJson: (samples: readonly MetricSample[]) =>
      Object.fromEntries(samples.map(({ labels, value }) => [nameOf(labels.__name__ ?? ''), String(value)])),
  },
});

export const inspectionsWith = (login: Login): Inspections => ({
  members: {
    command: 'etcdctl endpoint status',
    request: { path: '/v3/maintenance/status', ...login, body: '{}', parse: 'json', okStatus: [200] },
    read: (body) => {
      const text = z.string().optional();
      const Status = z.object({
        leader: text,
        raftTerm: text,
        raftIndex: text,
        raftAppliedIndex: text,
        errors: z.array(z.string()).default([]),
      });
      const { errors, ...status } = Status.parse(body);
      return { table: propertiesOf({ ...status, errors: errors.join('; ') }) };
    },
  },
  health: {
    command: 'GET /metrics',
    request: metrics(login, NUMBERS),
    read: (body) => ({ table: propertiesOf(Row.parse(body)) }),
  },
  settings: {
    command: 'GET /metrics',
    request: metrics(login, Object.keys(SETTINGS), (name) => SETTINGS[name] ?? name),
    read: (body) => settingsOf(z.record(z.string(), z.string()).parse(body)),
  },
});
