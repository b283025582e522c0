import { run } from '../../real/secured-system.ts';
import type { Case } from '../case.ts';

export { secured } from '../../conformance/systems/consul.ts';

export const cases: readonly Case[] = [
  {
    name: 'gossip-lost',
    source: 'https://github.com/hashicorp/consul/issues/18396',
    writes: 'succeed',
    suspect: 'follower',
    inject: ({ all, follower, operator }) => {
      for (const member of all)
        operator
          .hostOf(member)
          .drop(`${member === follower ? '' : `ip saddr ${follower.address}`} th dport 8301`);
    },
  },
  {
    name: 'out-of-files',
    source: 'https://github.com/hashicorp/consul/issues/688',
    writes: 'vary',
    suspect: 'leader',
    inject: ({ leader, operator }) =>
      Promise.all(
        operator
          .hostOf(leader)
          .pids()
          .map((pid) => run(['prlimit', `--pid=${pid}`, '--nofile=8'])),
      ),
  },
];
