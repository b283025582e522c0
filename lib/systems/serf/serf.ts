import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';

import { UNHEARD } from '../key-charts.ts';
import type { System } from '../system.ts';

const left: Rule = {
  lists: [{ strings: 'members[?status=leaving].name' }, { strings: 'members[?status=left].name' }],
};

/** What an agent knows about itself. It announces that it leaves a second or two before it stops. */
const self: Rules = {
  memberId: { json: 'agent.name' },
  role: { json: 'agent.name', map: { '~.*': 'peer' } },
  left,
  denial: { json: 'denial' },
};

/** The whole group, as one agent knows it. */
const members: Rules = {
  left,
  peers: {
    peers: { json: 'members[?status!=left]' },
    fields: {
      id: { json: 'name' },
      up: { json: 'status', map: { alive: true, failed: false }, mapDefault: null },
    },
  },
  members: {
    members: 'members[?status!=left]',
    fields: { id: { json: 'name' }, name: { json: 'name' }, urls: { json: 'rpc' } },
  },
};

/** Serf 0.8 and later, by the RPC port of its agents. */
export const serf: System = {
  id: 'serf',
  name: 'Serf',
  tried: 'Serf 0.8',
  charts: [UNHEARD],
  protocol: 'gossip',
  endpoints: {
    self: { protocol: 'serf', request: 'self', parse: 'json', intervalMs: 1000, timeoutMs: 1000 },
    members: { protocol: 'serf', request: 'members', parse: 'json', intervalMs: 5000, timeoutMs: 1000 },
  },
  liveness: 'self',
  fields: { self, members },
  termKind: 'term',
  leadership: 'none',
  electionTimeoutMs: 5000,
  // Agents suspect a silent one for some seconds before they report it as failed, longer in large groups.
  peerSilenceMs: 15_000,
};
