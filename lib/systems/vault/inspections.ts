import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';

import { storageAt } from '../hashicorp/inspections.ts';
import { flattened, propertiesOf, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';

const grantFor = (path: string): string => `path "${path}" { capabilities = ["read"] }`;

/** A standby would pass these on, and can't take over while such a request is open. */
const ofActive =
  (path: string) =>
  ({ role }: Fields): RequestKind | null =>
    role === 'leader'
      ? { path: `/v1/${path}`, needsLogin: true, expects: ['token'], parse: 'json', okStatus: [200] }
      : null;

const Server = z.object({
  name: z.string(),
  status: z.string(),
  healthy: z.boolean(),
  last_contact: z.string(),
  last_index: z.number(),
});

export const inspections: Inspections = {
  storage: {
    ...storageAt('/v1/sys/metrics', 'vault read sys/metrics'),
    grant: grantFor('sys/metrics'),
    request: ofActive('sys/metrics'),
  },
  members: {
    command: 'vault operator raft autopilot state',
    grant: grantFor('sys/storage/raft/autopilot/state'),
    request: ofActive('sys/storage/raft/autopilot/state'),
    read: (body) => ({
      table: tableOf(
        Object.values(
          z.object({ data: z.object({ servers: z.record(z.string(), Server) }) }).parse(body).data.servers,
        ),
      ),
    }),
  },
  health: {
    command: 'vault status',
    request: { path: '/v1/sys/seal-status', parse: 'json', okStatus: [200] },
    read: (body) => {
      const Status = z.object({
        type: z.string(),
        initialized: z.boolean(),
        sealed: z.boolean(),
        progress: z.number(),
        storage_type: z.string().optional(),
      });
      return { table: propertiesOf(Status.parse(body)) };
    },
  },
  settings: {
    command: 'vault read sys/config/state/sanitized',
    grant: grantFor('sys/config/state/sanitized'),
    request: ofActive('sys/config/state/sanitized'),
    read: (body) => settingsOf(flattened(z.object({ data: z.unknown() }).parse(body).data)),
  },
};
