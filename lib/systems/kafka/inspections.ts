import { z } from 'zod';

import { settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';

const Replica = z.object({
  replicaId: z.number(),
  lastOffset: z.string(),
  lastFetchMs: z.number().nullable(),
});

/** The partitions that lack replicas are read all the time, so they need no question. */
export const inspections: Inspections = {
  members: {
    command: 'kafka-metadata-quorum.sh describe --replication',
    request: ({ role }) =>
      role === 'leader' ? { protocol: 'kafka', request: 'member', parse: 'json' } : null,
    read: (body) => ({
      table: tableOf(z.object({ replicas: z.array(Replica).default([]) }).parse(body).replicas),
    }),
  },
  settings: {
    command: 'kafka-configs.sh --describe --all --entity-type brokers',
    grant:
      'kafka-acls.sh --bootstrap-server BROKER --add --allow-principal User:quorate --operation DescribeConfigs --cluster',
    // A broker answers for itself, at its address for clients.
    request: { protocol: 'kafka', request: 'settings', parse: 'json' },
    isOfClients: true,
    read: (body) => settingsOf(z.record(z.string(), z.string()).parse(body)),
  },
};
