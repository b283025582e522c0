import { mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';

import { ADMIN_PASSWORD, cli, command } from '#bench/harness/cluster/redis.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';

import { secured as withLeastRights } from '../../../conformance/systems/redis.ts';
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
  {
    name: 'sentinels-share-id',
    source: 'https://github.com/redis/redis/issues/5742',
    cause:
      'All Sentinels have the same myid, so they ignore each other and never replace the stopped master.',
    writes: 'fail',
    suspect: 'leader',
    inject: async ({ all, leader, operator, secrets }) => {
      for (const { address } of all) await cli(secrets, `-h ${address} -p 26379 SHUTDOWN`);
      for (const member of all) {
        const file = `${member.folder}/26379.conf`;
        const copied = (await readFile(file, 'utf8'))
          .replace(/^sentinel myid .*/m, `sentinel myid ${'a'.repeat(40)}`)
          .replaceAll(/^sentinel known-sentinel .*/gm, '');
        await writeFile(file, copied);
        const [, sentinel = []] = await operator.system.programs(member, all);
        operator.hostOf(member).start(sentinel, member.folder);
      }
      await pause(5000);
      await cli(secrets, `-h ${leader.address} SHUTDOWN NOW`);
    },
  },
  {
    name: 'snapshot-not-permitted',
    source: 'https://github.com/rommapp/romm/issues/1198',
    cause: 'Redis may not write its snapshot file, and refuses writes since a background save failed.',
    writes: 'fail',
    // Permissions don't stop root, so a folder stands for the file with the wrong owner.
    inject: async ({ all, secrets }) => {
      for (const { address, folder } of all) {
        await rm(`${folder}/dump.rdb`, { force: true });
        await mkdir(`${folder}/dump.rdb`);
        await cli(secrets, `-h ${address} BGSAVE SCHEDULE`);
      }
    },
  },
];
