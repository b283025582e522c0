import type { Rules } from '#lib/consensus/readings/rules.ts';

import { gauge, MARGIN } from '../key-charts.ts';
import type { System } from '../system.ts';

import { indexing, INDEXING_PATH } from './indexing.ts';
import { inspections } from './inspections.ts';
import { KUBERNETES } from './kubernetes.ts';
import { stats, STATS_PATH, watermarks, WATERMARKS_PATH } from './limits.ts';
import { master, MASTER_PATH } from './master.ts';
import { allowedShards, blocks, BLOCKS_PATH, settings, SETTINGS_PATH, shardLimit } from './refusals.ts';
import { rules } from './rules.ts';
import { shards, SHARDS_PATH } from './shards.ts';
import { BLOCK_STATES, HELD_BACK_STATES } from './states.ts';

/** The node's own id, which the cluster state doesn't tell. */
const self: Rules<'nodeId'> = { nodeId: { json: 'nodes[keys]' } };

/**
 * The cluster state as this node knows it: the elected cluster manager, its term, and the nodes with a vote. Without a
 * manager, the node forgets the last one.
 */
const state: Rules = {
  memberId: { field: 'nodeId' },
  groupId: { json: 'cluster_uuid', map: { _na_: null } },
  leader: { json: 'master_node' },
  role: [
    {
      join: [{ field: 'nodeId' }, { json: 'master_node' }],
      map: { [String.raw`~(\S+) \1`]: 'leader' },
      mapDefault: 'follower',
    },
    { field: 'nodeId', map: { '~.*': 'candidate' } },
  ],
  nativeRole: { field: 'role', map: { leader: 'cluster manager', candidate: 'no cluster manager' } },
  term: { json: 'metadata.cluster_coordination.term' },
  termText: { field: 'term' },
  voters: { strings: 'metadata.cluster_coordination.last_committed_config[*]' },
  states: { table: BLOCK_STATES },
  // Block 1 lasts until the cluster has recovered its state. Block 2 is `cluster.no_master_block`. By default, it includes writes in Elasticsearch, but not in OpenSearch.
  refusal: [
    { strings: 'blocks.global.2.levels[*]', match: '^(write)$', as: 'leaderless' },
    { strings: 'blocks.global.1.levels[*]', match: '^(write)$', as: 'loading' },
    { strings: 'blocks.global[*].levels[*]', match: '^(write)$', as: 'blocked' },
  ],
};

/** An index that doesn't exist, so that the response contains none: there may be thousands. */
const NO_INDEX = 'quorate-none?ignore_unavailable=true&allow_no_indices=true';
const ONLY = 'cluster_uuid,master_node,blocks.global,metadata.cluster_coordination';

const OF_EACH = {
  parse: 'json',
  intervalMs: 5000,
  timeoutMs: 2000,
  okStatus: [200],
  optional: true,
} as const;

/** Only the master is asked, and seldom. A cluster that denies these, or has too many shards, is judged without them. */
const OF_THE_MASTER = {
  parse: 'json',
  intervalMs: 10_000,
  calmMs: 30_000,
  timeoutMs: 5000,
  okStatus: [200],
  ofCluster: true,
  optional: true,
} as const;

/** OpenSearch, and Elasticsearch 7 and later. Data stays readable without a cluster manager, but shards can't fail over. */
export const elasticsearch: System<'dataNodes' | 'status' | 'masterStatus'> = {
  id: 'elasticsearch',
  name: 'OpenSearch or Elasticsearch',
  tried: 'OpenSearch 3.5, Elasticsearch 9.2',
  form: {
    writeGrant: '{ "names": ["quorate-write-check"], "privileges": ["create_index", "read", "index"] }',
  },
  kubernetes: KUBERNETES,
  charts: [gauge('chart.health', 'quorate_elasticsearch_health_status'), MARGIN],
  rules,
  protocol: 'raft',
  expects: ['password', 'token'],
  endpoints: {
    state: {
      path: `/_cluster/state/master_node,blocks,metadata/${NO_INDEX}&local=true&filter_path=${ONLY}`,
      parse: 'json',
      intervalMs: 1000,
      timeoutMs: 1000,
      okStatus: [200],
    },
    self: {
      path: '/_nodes/_local/http?filter_path=nodes.*.name',
      parse: 'json',
      intervalMs: 5000,
      timeoutMs: 2000,
      okStatus: [200],
    },
    // 503 without a cluster manager, and 401 without credentials.
    alive: { path: '/', parse: 'none', intervalMs: 1000, timeoutMs: 1000, okStatus: [200, 401, 403, 503] },
    health: {
      path: '/_cluster/health?local=true&filter_path=status,number_of_data_nodes',
      parse: 'json',
      intervalMs: 10_000,
      timeoutMs: 2000,
      okStatus: [200],
    },
    blocks: { ...OF_EACH, path: BLOCKS_PATH },
    master: { ...OF_EACH, path: MASTER_PATH },
    indexing: { ...OF_EACH, path: INDEXING_PATH },
    shards: { ...OF_THE_MASTER, path: SHARDS_PATH },
    settings: { ...OF_THE_MASTER, path: SETTINGS_PATH },
    stats: { ...OF_EACH, path: STATS_PATH, intervalMs: 30_000 },
    // The master answers it for each node.
    watermarks: { ...OF_EACH, path: WATERMARKS_PATH, intervalMs: 300_000 },
    version: { ...OF_EACH, path: '/_nodes/_local/http?filter_path=nodes.*.version', intervalMs: 300_000 },
  },
  clients: { writers: 'any', hasRead: true, write: 'own' },
  inspections,
  commands: {
    requests: 'GET _nodes/hot_threads',
    replication: 'GET _cluster/allocation/explain',
    election: 'GET _cluster/state/nodes?local=true',
  },
  isProbedAtClientPort: true,
  liveness: 'alive',
  fields: {
    state,
    self,
    blocks,
    master,
    indexing,
    shards,
    settings,
    stats,
    watermarks,
    version: { version: { json: 'nodes[*].version' } },
    health: {
      status: { json: 'status' },
      // A node that is cut off finds all shards missing.
      masterStatus: { derive: ({ status }, { role }) => (role === 'leader' ? (status ?? null) : null) },
      alarms: { field: 'masterStatus', map: { red: 'missing primary shards' }, mapDefault: null },
      states: { table: HELD_BACK_STATES },
      dataNodes: { json: 'number_of_data_nodes' },
      refusal: [{ field: 'masterStatus', map: { red: 'shard' }, mapDefault: null }, shardLimit],
      limits: {
        resources: [
          { resource: 'shards', used: { field: 'openShards' }, allowed: { derive: allowedShards } },
        ],
      },
      quorate_elasticsearch_health_status: {
        json: 'status',
        map: { green: 0, yellow: 1, red: 2 },
        mapDefault: null,
      },
    },
  },
  groups: 'index-shard',
  groupsNeedCopy: true,
  termKind: 'term',
  leadership: 'controllers',
  electionTimeoutMs: 2000,
  // Nodes check each other every second, and give up after three attempts of ten seconds each.
  peerSilenceMs: 35_000,
};
