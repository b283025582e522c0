import { z } from 'zod';

import { flattened, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';
import { managedInspections } from '../postgresql/inspections.ts';

const Member = z.object({
  name: z.string(),
  role: z.string(),
  state: z.string().optional(),
  timeline: z.number().optional(),
  lag: z.union([z.number(), z.string()]).optional(),
  pending_restart: z.boolean().optional(),
});

export const inspections: Inspections = {
  ...managedInspections,
  members: {
    command: 'patronictl list',
    request: { path: '/cluster', parse: 'json', okStatus: [200] },
    ofCluster: true,
    read: (body) => ({ table: tableOf(z.object({ members: z.array(Member) }).parse(body).members) }),
  },
  // Patroni writes these into the files of all members, so they tell more than those, and need no login.
  settings: {
    command: 'patronictl show-config',
    request: { path: '/config', parse: 'json', okStatus: [200] },
    read: (body) => settingsOf(flattened(body)),
  },
};
