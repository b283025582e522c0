import { secured as withLeastRights } from '../../conformance/systems/redis.ts';
import { ADMIN_PASSWORD, cli, command } from '../../real/redis.ts';
import type { Secured } from '../../real/secured-system.ts';
import type { Case } from '../case.ts';

/** Quorate may also read the settings, without which no stop gets a yes here. */
export const secured: Secured = (secrets) => {
  const system = withLeastRights(secrets);
  return {
    ...system,
    setPassword: async (password, all) => {
      await system.setPassword?.(password, all);
      for (const { address } of all) await command(secrets, address, 6379, 'ACL SETUSER quorate +config|get');
    },
  };
};

export const cases: readonly Case[] = [
  {
    name: 'endless-script',
    source: 'https://github.com/rhubarbgroup/redis-cache/issues/420',
    writes: 'succeed',
    suspect: 'leader',
    margin: 0,
    needed: 'other',
    // Sentinels would kill a script that hasn't written.
    inject: ({ leader, secrets }) =>
      cli(
        secrets,
        ['-h', leader.address, 'EVAL', `redis.call('set', 'a', 1) while true do end`, '0'],
        1000,
      ).catch(() => null),
  },
  {
    name: 'sentinels-in-tilt',
    source: 'https://github.com/bitnami/charts/issues/9689',
    writes: 'succeed',
    margin: 0,
    needed: 'leader',
    // Each turn of their timer then counts as a stall.
    inject: ({ all, secrets }) =>
      Promise.all(
        all.map(({ address }) => command(secrets, address, 26_379, 'SENTINEL DEBUG tilt-trigger 1')),
      ),
  },
  {
    name: 'everyone-a-master',
    source: 'https://github.com/redis/redis/issues/13424',
    writes: 'fail', // by min-replicas-to-write
    needed: 'leader',
    inject: async ({ all, secrets }) => {
      for (const { address } of all) await command(secrets, address, 26_379, 'SENTINEL REMOVE cache');
      for (const { address } of all) await command(secrets, address, 6379, 'REPLICAOF NO ONE');
      for (const { address } of all)
        for (const line of [`MONITOR cache ${address} 6379 2`, `SET cache auth-pass ${ADMIN_PASSWORD}`])
          await command(secrets, address, 26_379, `SENTINEL ${line}`);
    },
  },
  {
    name: 'endless-resync',
    source: 'https://github.com/redis/redis/issues/11534',
    writes: 'succeed',
    margin: 0,
    needed: 'other',
    // The master's buffer overflows before each copy is complete.
    inject: async ({ leader, follower, secrets }) => {
      const limits = 'repl-backlog-size 16384 rdb-key-save-delay 9000000 repl-diskless-sync-delay 0';
      await command(secrets, leader.address, 6379, `CONFIG SET ${limits}`);
      // Since Redis 8, the replica buffers the writes. Older versions lack the setting.
      await command(secrets, leader.address, 6379, 'CONFIG SET repl-rdb-channel no').catch(() => undefined);
      await cli(secrets, [
        '-h',
        leader.address,
        'CONFIG',
        'SET',
        'client-output-buffer-limit',
        'replica 60000 0 0',
      ]);
      for (const line of ['NO ONE', `${leader.address} 6379`])
        await command(secrets, follower.address, 6379, `REPLICAOF ${line}`);
    },
  },
  {
    name: 'sentinels-lack-password',
    source: 'https://github.com/redis/redis/issues/9183',
    cause: 'The master was removed from Sentinel and added again, which left Sentinel without its password.',
    writes: 'succeed',
    margin: 0,
    needed: 'leader',
    inject: async ({ all, leader, secrets }) => {
      const monitor = `MONITOR cache ${leader.address} 6379 2`;
      for (const line of ['REMOVE cache', monitor, 'SET cache down-after-milliseconds 2000'])
        for (const { address } of all) await command(secrets, address, 26_379, `SENTINEL ${line}`);
    },
  },
];
