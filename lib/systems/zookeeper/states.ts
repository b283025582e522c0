import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, NOTED, WORKING } from '#lib/consensus/readings/states.ts';

import { numberOf } from './progress.ts';

/** From `getState` of each subclass of `ZooKeeperServer`, and `AbstractFourLetterCommand`. */
export const SRVR_STATES: StateTable = {
  Mode: {
    read: { text: '^Mode: (.+)$' },
    values: {
      leader: WORKING,
      follower: WORKING,
      standalone: WORKING,
      observer: { ...WORKING, votes: false },
      'read-only': { ...IDLE, is: 'symptom', meaning: 'state.zookeeper.read-only' },
    },
  },
  srvr: {
    read: { text: '^This ZooKeeper instance is (.+)$' },
    values: {
      'not currently serving requests': { ...IDLE, is: 'symptom', meaning: 'state.zookeeper.no-quorum' },
    },
  },
};

/** From `ServerMetrics`. Only a server that is in a quorum responds, so its `peer_state` adds nothing to its mode. */
export const MONITOR_STATES: StateTable = {
  learners: {
    read: {
      derive: ({
        quorate_zookeeper_learners: all,
        followerCount,
        quorate_zookeeper_synced_observers: observers,
      }) => (Number(all) > Number(followerCount) + Number(observers) ? 'not all synced' : null),
    },
    values: { 'not all synced': { ...NOTED, meaning: 'state.zookeeper.unsynced' } },
  },
  digest_mismatches_count: {
    read: { text: numberOf('digest_mismatches_count').text, map: { '~0(\\.0)?': 0 }, mapDefault: 'above 0' },
    values: { 0: WORKING, 'above 0': { ...WORKING, is: 'fault', meaning: 'state.zookeeper.digest' } },
  },
};
