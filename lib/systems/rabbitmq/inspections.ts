import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { MetricSample } from '#lib/consensus/readings/rules.ts';

import { countsOf, propertiesOf, Row, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';
import { MANAGEMENT } from './api.ts';

const GRANT = 'rabbitmqctl set_user_tags quorate monitoring';

const get = (path: string): RequestKind => ({ path, ...MANAGEMENT, parse: 'json', okStatus: [200] });

/** A node tells these by itself, also while the management API waits for one that is cut off. @param names by metric */
const metrics = (names: Readonly<Record<string, string>>): RequestKind => ({
  path: '/metrics',
  okStatus: [200],
  parse: {
    families: Object.keys(names),
    toJson: (samples: readonly MetricSample[]) =>
      Object.fromEntries(samples.map(({ labels, value }) => [names[labels.__name__ ?? ''], String(value)])),
  },
});

const Node = z.object({
  name: z.string(),
  running: z.boolean(),
  partitions: z.array(z.string()).default([]),
});

export const inspections: Inspections = {
  health: {
    command: 'rabbitmq-diagnostics status',
    request: metrics({
      rabbitmq_process_resident_memory_bytes: 'mem_used',
      rabbitmq_resident_memory_limit_bytes: 'mem_limit',
      rabbitmq_disk_space_available_bytes: 'disk_free',
      rabbitmq_disk_space_available_limit_bytes: 'disk_free_limit',
      rabbitmq_process_open_fds: 'fd_used',
      rabbitmq_process_max_fds: 'fd_total',
      rabbitmq_connections: 'connections',
      rabbitmq_unreachable_cluster_peers_count: 'unreachable_peers',
    }),
    read: (body) => ({ table: propertiesOf(Row.parse(body)) }),
  },
  settings: {
    command: 'rabbitmq-diagnostics status',
    request: metrics({
      rabbitmq_resident_memory_limit_bytes: 'mem_limit',
      rabbitmq_disk_space_available_limit_bytes: 'disk_free_limit',
      rabbitmq_process_max_fds: 'fd_total',
      rabbitmq_erlang_processes_limit: 'proc_total',
    }),
    read: (body) => settingsOf(z.record(z.string(), z.string()).parse(body)),
  },
  members: {
    command: 'rabbitmq-diagnostics cluster_status',
    grant: GRANT,
    request: get('/api/nodes?columns=name,running,partitions'),
    ofCluster: true,
    read: (body) => ({
      table: tableOf(
        z
          .array(Node)
          .parse(body)
          .map((each) => ({ ...each, partitions: each.partitions.join(', ') })),
      ),
    }),
  },
  connections: {
    command: 'rabbitmqctl list_connections user peer_host state',
    grant: GRANT,
    request: get('/api/connections?page=1&page_size=500&columns=user,peer_host,state,node'),
    ofCluster: true,
    read: (body) => ({ table: countsOf(z.object({ items: z.array(Row) }).parse(body).items) }),
  },
};
