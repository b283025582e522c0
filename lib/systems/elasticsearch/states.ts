import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { isStrings } from '#lib/consensus/readings/statement.ts';
import { WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

/** The field `refusal` says what it stops, and has the remedy. */
const BLOCKED: ListedState = { ...WORKING, is: 'symptom', meaning: 'state.elasticsearch.blocked' };
const NO_MASTER: ListedState = {
  is: 'symptom',
  votes: false,
  serves: true,
  advances: false,
  meaning: 'state.elasticsearch.no-master',
};

/** The blocks of a whole cluster, from `GatewayService`, `NoClusterManagerBlockService` and `Metadata`. */
export const BLOCK_STATES: StateTable = {
  'blocks.global': {
    read: { strings: 'blocks.global[*].description' },
    values: {
      'no master': NO_MASTER,
      'no cluster-manager': NO_MASTER,
      'state not recovered / initialized': {
        ...WORKING,
        is: 'symptom',
        serves: false,
        meaning: 'state.elasticsearch.not-recovered',
      },
      'cluster read-only (api)': BLOCKED,
      'cluster read-only / allow delete (api)': BLOCKED,
      'cluster create-index blocked (api)': BLOCKED,
    },
  },
};

export const ALLOCATION = 'cluster.routing.allocation.enable';

/** Each rolling restart does that. */
const LIMITED: ListedState = {
  ...WORKING,
  is: 'deliberate',
  meaning: 'state.elasticsearch.allocation',
  remedy: 'next.elasticsearch.allocation',
};

/** From `EnableAllocationDecider`. */
export const SETTING_STATES: StateTable = {
  [ALLOCATION]: {
    read: { field: 'allocation' },
    values: { all: WORKING, primaries: LIMITED, new_primaries: LIMITED, none: LIMITED },
  },
};

/** It takes the settings and the routing table, which are read from the master. */
export const HELD_BACK_STATES: StateTable = {
  'shard state': {
    read: {
      // While a node is away, as for its restart, its copies are meant to wait.
      derive: (_fields, { role, awayNodes, heldBackBy, allocation }) =>
        role === 'leader' &&
        awayNodes === 0 &&
        isStrings(heldBackBy) &&
        heldBackBy.includes(String(allocation))
          ? 'UNASSIGNED'
          : null,
    },
    values: { UNASSIGNED: { ...LIMITED, stops: 'failover', meaning: 'state.elasticsearch.held-back' } },
  },
};

/** From the routing table: see `unassigned.ts`. */
export const SHARD_STATES: StateTable = {
  failed_attempts: {
    read: { field: 'isGivenUp', map: { true: '5 or more', false: null } },
    values: {
      '5 or more': {
        ...WORKING,
        is: 'fault',
        stops: 'failover',
        meaning: 'state.elasticsearch.given-up',
        remedy: 'next.elasticsearch.retry',
      },
    },
  },
};
