import { MAX_LISTED } from '#lib/consensus/readings/rules.ts';
import type { Rule, Rules } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

import { gauge, LEADERLESS, UNDER_REPLICATED } from '../key-charts.ts';
import type { System } from '../system.ts';

import { groupsOf, membersOf, parseNodes, peersOf, shardsOf } from './cluster-nodes.ts';
import type { ClusterNode } from './cluster-nodes.ts';
import { connections } from './connections.ts';
import { inspections } from './inspections.ts';
import { AS_CLUSTER } from './kubernetes.ts';
import { limits } from './limits.ts';
import { login } from './login.ts';
import { persistence, SAVING, saving } from './persistence.ts';
import { MEASURES, REJECTED } from './redis.ts';
import { rules } from './rules.ts';
import { CLUSTER_STATES } from './states.ts';
import { VERSION, version } from './version.ts';
import { SECTIONS, SETTING, setting, writes } from './writes.ts';

const SLOTS = 16_384;

const parsed = new WeakMap<readonly string[], readonly ClusterNode[]>();

/** A field that follows from the list of nodes, which is parsed once for all of them. */
const ofNodes = <Value extends FieldValue>(read: (nodes: readonly ClusterNode[]) => Value): Rule<Value> => ({
  derive: ({ lines }) => {
    if (!isStrings(lines)) return null;
    const nodes = parsed.get(lines) ?? parseNodes(lines);
    parsed.set(lines, nodes);
    const value = read(nodes);
    return Array.isArray(value) && value.length === 0 ? null : value;
  },
});

/** Replies to `INFO`, `CLUSTER INFO` and `CLUSTER NODES`. Masters only lead their shards, so all nodes are peers. */
const status: Rules<'lines' | 'ownFlags'> = {
  lines: { strings: '^([0-9a-f]{40} .+)$' },
  memberId: { text: '^([0-9a-f]{40}) \\S+ myself' },
  role: { field: 'memberId', map: { '~.*': 'peer' } },
  nativeRole: { text: '^role:(\\w+)$', map: { slave: 'replica' } },
  standby: [
    { text: '^master_link_status:(down)$', map: { down: 'detached' } },
    { text: '^[0-9a-f]{40} \\S+ myself\\S*,(nofailover)', map: { nofailover: 'unfit' } },
  ],
  quorate_redis_master_link_up: { text: '^master_link_status:(\\w+)$', map: { up: 1, down: 0 } },
  members: ofNodes(membersOf),
  membersCounted: ofNodes((nodes) => nodes.length),
  peers: ofNodes(peersOf),
  groups: ofNodes(groupsOf),
  shards: ofNodes((nodes) =>
    shardsOf(nodes).map(([writer, ...replicas]) => ({
      writer: writer.id,
      replicas: replicas.map(({ id }) => id),
    })),
  ),
  // Every failover, and every move of slots to another master, leaves a master with the highest epoch.
  shardsEpoch: ofNodes((nodes) => Math.max(0, ...shardsOf(nodes).map(([{ epoch }]) => epoch))),
  ...writes,
  ...persistence,
  ...connections,
  ...limits,
  ownFlags: { text: '^[0-9a-f]{40} \\S+ (myself\\S*)' },
  states: { table: CLUSTER_STATES },
  refusal: [
    { text: '^cluster_state:(fail)$', map: { fail: 'clusterdown' } },
    writes.refusal,
    { text: '^cluster_slots_assigned:(\\d+)$', map: { [SLOTS]: null }, mapDefault: 'slots' },
  ],
  denial: [
    { text: '^cluster_enabled:(0)$', map: { 0: 'it isn’t in a Redis Cluster: set `system: redis`' } },
    ...REJECTED,
    {
      derive: ({ memberId, lines }) =>
        memberId !== null && lines === null ? `it lists more than ${MAX_LISTED} nodes` : null,
    },
  ],
};

/** Redis 6.2 and later, or Valkey, with `cluster-enabled yes`. Each node lists all others. */
export const redisCluster: System = {
  id: 'redis-cluster',
  name: 'Redis Cluster',
  tried: 'Redis 7.0, 8.8, Valkey 9.1',
  kubernetes: AS_CLUSTER,
  form: { writeGrant: 'ACL SETUSER quorate +set +cluster|slots ~quorate:write-check*', isNamedAsIs: true },
  charts: [
    gauge('chart.memory', 'quorate_redis_memory_used_bytes', {
      unit: 'bytes',
      limit: 'quorate_redis_memory_max_bytes',
    }),
    UNDER_REPLICATED,
    LEADERLESS,
  ],
  rules,
  protocol: 'none',
  expects: ['password', 'token'],
  endpoints: {
    status: {
      send: `INFO replication\r\n${SECTIONS}CLUSTER INFO\r\nCLUSTER NODES\r\n`,
      login,
      isLast: true,
      parse: 'text',
      intervalMs: 1000,
      timeoutMs: 1000,
    },
    setting: { ...SETTING, login },
    saving: { ...SAVING, login },
    version: { ...VERSION, login },
  },
  clients: { writers: 'each', hasRead: true, write: 'own' },
  isProbedAtClientPort: true,
  liveness: 'status',
  fields: { status, setting, saving, version },
  groups: 'shard',
  measures: [...MEASURES, 'lines'],
  termKind: 'epoch',
  leadership: 'none',
  electionTimeoutMs: 2000,
  // By default, nodes ping each other at least every 7.5 s, and wait 15 s for the reply (`cluster-node-timeout`).
  peerSilenceMs: 25_000,
  inspections,
  commands: {
    requests: 'redis-cli CLIENT LIST',
    replication: 'redis-cli INFO replication',
    election: 'redis-cli CLUSTER NODES',
  },
};
