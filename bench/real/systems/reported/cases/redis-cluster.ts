import { cli, command } from '#bench/harness/cluster/redis.ts';

import type { Case, Scene } from '../case.ts';

export { secured } from '../../../conformance/systems/redis-cluster.ts';

const setOnAll = ({ all, secrets }: Scene, setting: string): Promise<unknown> =>
  Promise.all(all.map(({ address }) => command(secrets, address, 6379, `CONFIG SET ${setting}`)));

export const cases: readonly Case[] = [
  {
    name: 'bus-port-blocked',
    source: 'https://github.com/redis/redis/issues/2629',
    writes: 'fail',
    inject: ({ all, operator }) => {
      for (const member of all) operator.hostOf(member).drop('tcp dport 16379');
    },
  },
  {
    name: 'log-fills-memory',
    source: 'https://github.com/redis/node-redis/issues/641',
    cause: 'A key with logs has grown until its master reached maxmemory, and that master refuses writes.',
    writes: 'fail',
    prepare: (scene) => setOnAll(scene, 'maxmemory 16mb'),
    inject: ({ leader, secrets }) => cli(secrets, `-c -h ${leader.address} SETRANGE {b}log 20000000 x`),
  },
  {
    name: 'master-and-replica-lost',
    source: 'https://github.com/redis/redis/issues/3265',
    cause:
      'A master and its only replica are both down, so nobody serves their slots while the others go on.',
    writes: 'fail',
    suspect: 'leader',
    prepare: (scene) => setOnAll(scene, 'cluster-require-full-coverage no'),
    inject: async ({ all, leader, operator, secrets }) => {
      const role = (await cli(secrets, `-h ${leader.address} ROLE`)).split('\n');
      const shard = all.filter((member) => member === leader || role.includes(member.address));
      await Promise.all(shard.map((member) => operator.kill(member)));
    },
  },
];
