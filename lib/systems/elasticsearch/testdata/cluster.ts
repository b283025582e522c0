import type { Ms } from '#lib/model/time.ts';
import type { Respond } from '#lib/systems/testdata/responses.ts';

/** A copy of a shard in the routing table. A number is a started one on that node; the first of a shard is its primary. */
export type Copy = number | object;

export interface SearchCluster {
  /** Indices with one shard each. Undefined: the routing table can't be read. */
  readonly indices?: Readonly<Record<string, readonly Copy[]>>;
  /** How many nodes are in the cluster. The first three have a vote. */
  readonly nodes?: number;
  readonly master?: number;
  /** This node can't reach the master, but still names it. */
  readonly cutOff?: number;
  readonly frozenNode?: number;
  /** The id of each index's block. */
  readonly blocked?: Readonly<Record<string, number>>;
  readonly blocksCreation?: true;
  readonly shardsPerNode?: number;
  readonly allocation?: string;
  /** By id. */
  readonly globalBlocks?: object;
}

export const unassigned = (info: object = { reason: 'INDEX_CREATED' }): Copy => ({ state: 'UNASSIGNED', node: null, unassigned_info: info });
export const leftWith = (node: number): Copy => unassigned({ reason: 'NODE_LEFT', details: `node_left [id${node}]` });

const mapped = <Value>(record: Readonly<Record<string, Value>>, to: (value: Value) => unknown): object =>
  Object.fromEntries(Object.entries(record).map(([key, value]) => [key, to(value)]));

const copyOf = (copy: Copy, i: number): object => ({ primary: i === 0, ...(typeof copy === 'number' ? { state: 'STARTED', node: `id${copy}` } : copy) });

/** The responses of a search cluster, in the form that OpenSearch 3.5 gives them. */
export const searchCluster =
  (at: (tMs: Ms) => SearchCluster): Respond =>
  (i, path, tMs) => {
    const { indices, nodes = 3, master = 1, cutOff, frozenNode, blocked = {}, blocksCreation, shardsPerNode = 1000, allocation = 'all', globalBlocks } = at(tMs);
    const ids = Array.from({ length: nodes }, (_, n) => `id${n + 1}`);
    const state = { master_node: `id${master}` };
    const blocksWith = (...wanted: number[]): object =>
      Object.fromEntries(Object.entries(blocked).flatMap(([index, id]) => (wanted.includes(id) ? [[index, { [id]: { retryable: false } }]] : [])));
    if (path.includes('/_master/')) return { _nodes: { total: 1, successful: Number(i !== cutOff) } };
    if (path.startsWith('/_nodes')) return { nodes: { [`id${i}`]: {} } };
    if (path === '/_cluster/health') return { status: 'green', number_of_data_nodes: nodes };
    if (path === '/_cluster/settings') return { defaults: { cluster: { max_shards_per_node: String(shardsPerNode), routing: { allocation: { enable: allocation } } } } };
    if (path.endsWith(',blocks')) return { ...state, blocks: { indices: blocksWith(12), global: blocksCreation && { 10: { retryable: false } } } };
    if (!path.endsWith('routing_table')) return { ...state, blocks: { global: globalBlocks }, metadata: { cluster_coordination: { term: master, last_committed_config: ids.slice(0, 3) } } };
    return (
      indices && {
        ...state,
        nodes: Object.fromEntries(ids.map((id) => [id, id === `id${frozenNode}` ? { roles: ['data_frozen'] } : { name: id }])),
        blocks: { indices: blocksWith(4, 13) },
        routing_table: { indices: mapped(indices, (copies) => ({ shards: { 0: copies.map(copyOf) } })) },
      }
    );
  };
