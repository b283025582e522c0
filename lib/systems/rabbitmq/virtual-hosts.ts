import { z } from 'zod';

import type { Body, Rules } from '#lib/consensus/readings/rules.ts';

const VirtualHosts = z.array(z.object({ name: z.string(), cluster_state: z.record(z.string(), z.string()) }));
const MAX_NAMED = 5;

export const virtualHostsIn = (body: Body): z.infer<typeof VirtualHosts> =>
  VirtualHosts.safeParse(body.kind === 'json' ? body.value : null).data ?? [];

/** The virtual hosts that have stopped on a node that runs. On other nodes, their state is `nodedown`. */
const stoppedIn = (body: Body): { readonly name: string; readonly states: readonly string[] }[] =>
  virtualHostsIn(body)
    .map(({ name, cluster_state: byNode }) => ({ name, states: Object.values(byNode) }))
    .filter(({ states }) => states.includes('stopped'));

/** `/api/vhosts`. A virtual host stops if its message store is damaged, and the node then turns its clients away. */
export const vhosts: Rules = {
  alarms: {
    derive: (_fields, _before, body) => {
      const named = stoppedIn(body).slice(0, MAX_NAMED);
      return named.length === 0 ? null : named.map(({ name }) => `virtual host ${name} stopped`);
    },
  },
  refusal: {
    derive: (_fields, _before, body) =>
      stoppedIn(body).some(({ states }) => !states.includes('running')) ? 'vhost' : null,
  },
};
