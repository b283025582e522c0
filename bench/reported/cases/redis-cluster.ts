import type { Case } from '../case.ts';

export { secured } from '../../conformance/systems/redis-cluster.ts';

export const cases: readonly Case[] = [
  {
    name: 'bus-port-blocked',
    source: 'https://github.com/redis/redis/issues/2629',
    writes: 'fail',
    inject: ({ all, operator }) => {
      for (const member of all) operator.hostOf(member).drop('tcp dport 16379');
    },
  },
];
