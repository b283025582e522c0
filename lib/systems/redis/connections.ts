import type { Rules } from '#lib/consensus/readings/rules.ts';

import { numberOf } from './writes.ts';

/** What a server or a sentinel says about its connections, from its `INFO`. */
export const connections = {
  clients: numberOf('connected_clients:'),
  busLinks: numberOf('cluster_connections:'),
  maxClients: numberOf('maxclients:'),
  rejected: numberOf('rejected_connections:'),
  // It also counts the clients that protected mode keeps out, which is no matter of the limit.
  refusedClients: {
    derive: ({ clients, busLinks, maxClients, rejected }) =>
      Number(clients) + Number(busLinks) >= Number(maxClients) / 2 && typeof rejected === 'number'
        ? rejected
        : null,
  },
} as const satisfies Rules<'clients' | 'busLinks' | 'maxClients' | 'rejected'>;
