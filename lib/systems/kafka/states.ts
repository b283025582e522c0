import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { WORKING } from '#lib/consensus/readings/states.ts';

/**
 * What `DescribeCluster` says about each broker. One that has lost the controllers doesn't learn that it is fenced, so the
 * others must tell. Its controller may still vote, and the margin counts its replicas by the partitions.
 */
export const BROKER_STATES: StateTable = {
  isFenced: {
    read: { json: 'isFenced' },
    values: {
      false: WORKING,
      true: { ...WORKING, is: 'symptom', serves: false, meaning: 'state.kafka.fenced' },
    },
  },
};
