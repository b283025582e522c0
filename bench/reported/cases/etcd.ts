import type { Case } from '../case.ts';

export { secured } from '../../operations/etcd.ts';

export const cases: readonly Case[] = [
  {
    name: 'follower-half-connected',
    source: 'https://github.com/etcd-io/etcd/issues/9563',
    writes: 'vary',
    suspect: 'follower',
    needed: 'other',
    inject: ({ leader, follower, other, operator }) => {
      operator.hostOf(follower).drop('tcp dport 2380');
      for (const peer of [leader, other])
        operator.hostOf(peer).drop(`ip saddr ${follower.address} tcp dport 2380 numgen random mod 2 0`);
    },
  },
  {
    name: 'leader-hears-nobody',
    source: 'https://github.com/etcd-io/raft/issues/266',
    writes: 'vary',
    suspect: 'leader',
    margin: 0,
    needed: 'other',
    inject: ({ leader, follower, other, operator }) =>
      operator.hostOf(leader).drop(`ip saddr { ${follower.address}, ${other.address} }`),
  },
];
