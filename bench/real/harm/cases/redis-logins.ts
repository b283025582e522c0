import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { promisify } from 'node:util';

import { startCluster } from '#bench/harness/cluster/cluster.ts';
import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { REDIS } from '#bench/harness/redis.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HarmCase } from '../case.ts';
import { clusterText, repeat } from '../observe.ts';

const SECONDS = 64;

/** How Quorate is told of each server. */
const WAYS: Readonly<Record<string, (address: string) => object>> = {
  members: (address) => ({ system: 'redis', members: [{ address }], write_check: {} }),
  seeds: (address) => ({ system: 'redis', seeds: [address] }),
  'no-system': (address) => ({ seeds: [address] }),
};

const system: RealSystem = {
  id: 'redis',
  needs: { '/usr/bin/redis-cli': 'redis-server' },
  version: [REDIS, '--version'],
  members: Object.keys(WAYS),
  programs: ({ address }) => [[REDIS, '--bind', address, '--requirepass', 'new', '--save', '']],
  cluster: () => ({}),
  ask: () => Promise.resolve({ leader: null }),
};

const command = async ({ address }: Member, ...words: string[]): Promise<string> =>
  (await promisify(execFile)('redis-cli', ['-e', '--no-auth-warning', '-h', address, '-a', 'new', ...words]))
    .stdout;

const failedLogins = async (member: Member): Promise<number> =>
  Number(/errorstat_WRONGPASS:count=(\d+)/.exec(await command(member, 'INFO', 'errorstats'))?.[1] ?? 0);

/** Quorate has an old password. Then the server gets that password back, and Quorate's configuration is reloaded. */
export const harm: HarmCase = {
  needs: system.needs,
  version: system.version,
  run: async ({ cleanup, startQuorate, report }) => {
    const { members } = cleanup.adopt(await startCluster(system), (started) => started.stop());
    const write = (): Promise<unknown> =>
      Promise.all(members.map((member) => command(member, 'INCR', 'orders')));
    await eventually('Redis runs', write);
    const login = { basic_auth: { username: 'default', password: 'old' } };
    const product = await startQuorate({
      clusters: members.map(({ name, address }) => ({ name, ...WAYS[name]?.(`${address}:6379`), ...login })),
    });
    report('writes of a client', ...(await repeat(SECONDS, 1, write)));
    for (const member of members) {
      const { name, folder } = member;
      const count = await failedLogins(member);
      const attacks =
        readFileSync(`${folder}/redis-server.log`, 'utf8').match(/SECURITY ATTACK/g)?.length ?? 0;
      report(
        `${name}: in ${SECONDS} s`,
        `${count} failed logins, ${attacks} warnings of an attack`,
        count >= 1 && count <= 8 && attacks === 0,
      );
      const says = await clusterText(product, name);
      report(`${name}: Quorate says`, says, /^unknown: .*WRONGPASS/.test(says));
    }

    for (const member of members) await command(member, 'ACL', 'SETUSER', 'default', '>old');
    product.process.kill('SIGHUP');
    const began = performance.now();
    const areRead = async (): Promise<boolean> =>
      (await Promise.all(members.map(({ name }) => clusterText(product, name)))).every(
        (text) => !text.startsWith('unknown'),
      );
    const isRight = await eventually('they are read', areRead, 15_000).catch(() => false);
    report('read again after a reload', `${Math.round((performance.now() - began) / 1000)} s`, isRight);
  },
};
