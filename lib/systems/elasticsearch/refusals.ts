import { findJson } from '#lib/consensus/readings/json.ts';
import type { Rule, Rules, Scope } from '#lib/consensus/readings/rules.ts';
import type { RefusalReason } from '#lib/model/clusters/write-refusal.ts';

import { OWN_INDEX } from './own-index.ts';
import { ALLOCATION, SETTING_STATES } from './states.ts';

/**
 * An index gets block 12 when one of its nodes passes the flood stage. OpenSearch sets block 10 when all disks have passed the
 * high watermark.
 */
export const BLOCKS_PATH =
  '/_cluster/state/master_node,blocks?local=true&filter_path=master_node,blocks.global.10.retryable,blocks.indices.*.12.retryable';

export const blocks: Rules = {
  refusal: {
    derive: (_fields, { indexCount }, body) => {
      // A node without a master doesn't learn that a block was lifted.
      if (body.kind !== 'json' || findJson(body.value, 'master_node').length === 0) return null;
      const flooded = findJson(body.value, 'blocks.indices[*].12').length;
      if (flooded > 0 && flooded >= Number(indexCount ?? Infinity)) return 'flooded';
      // No client writes to our own index.
      if (flooded > findJson(body.value, `blocks.indices.${OWN_INDEX}.12`).length) return 'flood';
      return findJson(body.value, 'blocks.global.10').length > 0 ? 'creation' : null;
    },
  },
};

const LIMIT = 'cluster.max_shards_per_node';

/** What a node's own file sets is among the defaults. */
export const SETTINGS_PATH = `/_cluster/settings?include_defaults=true&filter_path=*.${LIMIT},*.${ALLOCATION}`;

const setting = (name: string): Rule[] =>
  ['transient', 'persistent', 'defaults'].map((layer) => ({ json: `${layer}.${name}` }));

export const settings: Rules<'shardsPerNode' | 'allocationAsSet' | 'allocation'> = {
  shardsPerNode: setting(LIMIT),
  allocationAsSet: setting(ALLOCATION),
  allocation: {
    derive: ({ allocationAsSet: text }) => (typeof text === 'string' ? text.toLowerCase() : null),
  },
  states: { table: SETTING_STATES },
};

/** By default, an index has one shard with one replica. */
const NEW_INDEX_SHARDS = 2;

/**
 * How many shards the cluster may have. Only the master is asked for the numbers, so those of a former one are old. Nodes that
 * the cluster still waits for count, or each restart in a well-filled cluster would be an outage.
 */
export const allowedShards = ({
  role,
  dataNodes,
  shardsPerNode,
  frozenNodes,
  awayNodes,
}: Scope['fields']): number | null =>
  role !== 'leader' || [dataNodes, shardsPerNode, frozenNodes].some((each) => each == null)
    ? null
    : Number(shardsPerNode) * (Number(dataNodes) - Number(frozenNodes) + Number(awayNodes));

/** Whether that leaves no room for a new index. */
export const shardLimit: Rule<RefusalReason> = {
  derive: (fields) => {
    const limit = allowedShards(fields) ?? 0;
    return limit > 0 && Number(fields.openShards) + NEW_INDEX_SHARDS > limit ? 'maxshards' : null;
  },
};
