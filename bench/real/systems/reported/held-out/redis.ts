import { appendFile, readdir } from 'node:fs/promises';

import { cli, command } from '#bench/harness/cluster/redis.ts';
import { eventually } from '#bench/harness/wait.ts';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/redis.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'append-only-file-damaged',
    source: 'https://github.com/redis/redis/issues/5177',
    cause: 'A power loss has damaged the end of a server’s append-only file, so it exits at every start.',
    writes: 'succeed',
    logged: /Bad file format reading the append only file/,
    prepare: async ({ all, secrets }) => {
      for (const { address } of all) {
        for (const line of ['CONFIG SET appendonly yes', 'CONFIG REWRITE'])
          await command(secrets, address, 6379, line);
        await eventually('it has written the file', async () =>
          /aof_rewrite_in_progress:0\s+aof_rewrite_scheduled:0/.test(
            await cli(secrets, `-h ${address} INFO persistence`),
          ),
        );
      }
    },
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      const folder = `${follower.folder}/appendonlydir`;
      const newest = (await readdir(folder))
        .filter((name) => name.endsWith('.incr.aof'))
        .toSorted()
        .at(-1);
      await appendFile(`${folder}/${newest}`, Buffer.alloc(595));
      await operator.start(follower);
    },
  },
  {
    name: 'replica-has-wrong-password',
    source: 'https://github.com/redis/redis/issues/4667',
    cause: 'A replica’s masterauth isn’t the password of its master, so it can’t log in to replicate.',
    writes: 'succeed',
    logged: /Unable to AUTH to MASTER/,
    inject: async ({ follower, secrets }) => {
      await command(secrets, follower.address, 6379, 'CONFIG SET masterauth other');
      await cli(secrets, `-h ${follower.address} CLIENT KILL TYPE master`);
    },
  },
];
