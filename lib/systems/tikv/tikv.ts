import { z } from 'zod';

import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';

import { metrics as etcdMetrics } from '../etcd/etcd.ts';
import { limits } from '../etcd/limits.ts';
import { MARGIN, UNHEARD } from '../key-charts.ts';
import type { System } from '../system.ts';

import { rules } from './rules.ts';

/**
 * Response to `/leader`: the leader as this member knows it, or `null`. It doesn't say which member responds, so `placement`
 * derives its role. Parsed as text, because member ids are 64-bit integers.
 */
const leader: Rules = {
  unseen: { const: 'data' },
  memberId: { field: 'memberId' },
  leader: { text: String.raw`"member_id":\s*(\d+)` },
  role: [
    { field: 'leader', map: { '~.*': 'peer' } },
    { text: String.raw`^(null)\s*$`, map: { null: 'candidate' } },
  ],
};

/** PD contains etcd, so its members have the same metrics. */
const metrics: Rules = {
  memberId: { metric: 'etcd_server_id', where: 1, label: 'server_id', hex: 'read' },
  ...etcdMetrics,
  ...limits,
};

const members: Rules = {
  members: {
    members: 'members[*]',
    fields: {
      id: { json: 'member_id' },
      name: { json: 'name' },
      urls: { strings: 'client_urls[*]' },
      peerUrls: { strings: 'peer_urls[*]' },
    },
  },
};

const listing = z.object({
  stores: z.array(
    z.object({
      store: z.object({ state_name: z.string(), labels: z.array(z.object({ value: z.string() })).catch([]) }),
    }),
  ),
});

/** How many stores are in one of these states. Those of TiFlash only have copies without a vote. */
const storesThatAre = (...states: string[]): Rule<number> => ({
  derive: (_fields, _before, body) =>
    (body.kind === 'json' ? listing.safeParse(body.value).data : undefined)?.stores.filter(
      ({ store }) =>
        states.includes(store.state_name) && store.labels.every(({ value }) => !value.startsWith('tiflash')),
    ).length ?? null,
});

/** TiKV nodes that haven't sent a heartbeat for 20 seconds, or for half an hour. */
const stores: Rules = {
  // One that is `Offline` is being emptied, and still serves.
  dataNodesUp: storesThatAre('Up', 'Offline'),
  dataNodesDown: storesThatAre('Disconnected', 'Down'),
  lacksReplicas: [
    { json: 'stores[*].store[?state_name=Disconnected].address', map: { '~.*': true } },
    { json: 'stores[*].store[?state_name=Down].address', map: { '~.*': true }, default: false },
  ],
  alarms: {
    lists: [
      { strings: 'stores[*].store[?state_name=Disconnected].address', as: 'store $1 is disconnected' },
      { strings: 'stores[*].store[?state_name=Down].address', as: 'store $1 is down' },
    ],
  },
};

/** Only the leader counts regions. Others may keep old numbers. */
const regions: Rules = {
  alarms: {
    metric: 'pd_regions_status',
    labels: { type: 'down.peer.region.count' },
    map: { 0: null, '~.*': 'some regions have a replica that is down' },
  },
};

const SELDOM = { intervalMs: 10_000, timeoutMs: 2000, okStatus: [200] } as const;

/**
 * TiKV 4.0 and later, by the members of its Placement Driver (PD). They forward all requests to their leader, unless these have
 * a certain header.
 */
export const tikv: System = {
  id: 'tikv',
  name: 'TiKV',
  tried: null,
  form: { servesMetrics: true },
  charts: [MARGIN, UNHEARD],
  rules,
  protocol: 'raft',
  endpoints: {
    leader: {
      path: '/pd/api/v1/leader',
      headers: { 'pd-allow-follower-handle': 'true' },
      parse: 'text',
      intervalMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
    },
    metrics: { ...SELDOM, path: '/metrics', parse: 'metrics', intervalMs: 5000 },
    members: { ...SELDOM, path: '/pd/api/v1/members', parse: 'json', ofCluster: true },
    stores: { ...SELDOM, path: '/pd/api/v1/stores', parse: 'json', ofCluster: true },
    regions: { ...SELDOM, path: '/metrics', parse: 'metrics', ofLeader: true },
  },
  liveness: 'leader',
  fields: { leader, metrics, members, stores, regions },
  termKind: 'term',
  leadership: 'placement',
  // A host may run a store beside its PD member.
  maintenanceAlarms: /is (disconnected|down)$/,
  // Its embedded etcd elects a leader after three seconds, which then waits until the lease of the last one has ended.
  electionTimeoutMs: 5000,
  peerSilenceMs: 6000,
};
