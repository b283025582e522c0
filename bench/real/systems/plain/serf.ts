import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

import type { RealSystem } from '#bench/harness/cluster/system.ts';

const SERF = '/usr/bin/serf';
const GROUP = 'the group';

export const system: RealSystem = {
  id: 'serf',
  needs: { [SERF]: 'serf' },
  version: [SERF, 'version'],
  members: ['s1', 's2', 's3'],
  programs: ({ name, address }, all) => {
    const joins = all.map((each) => `-retry-join=${each.address}:7946`);
    const own = [`-node=${name}`, `-bind=${address}:7946`, `-rpc-addr=${address}:7373`];
    return [[SERF, 'agent', ...own, ...joins, '-retry-interval=1s']];
  },
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:7373` })),
  }),
  ask: async ({ address }, _all, signal) => {
    await promisify(execFile)(SERF, ['info', `-rpc-addr=${address}:7373`], { signal });
    return { leader: GROUP };
  },
  // One member is enough.
  leaderOf: (said) => (said.size > 0 ? GROUP : null),
  isLeaderless: true,
  faults: 10,
};
