import { glob, readFile, writeFile } from 'node:fs/promises';

import { VALUE } from '#bench/harness/cluster/secured-system.ts';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/etcd.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'log-damaged',
    source: 'https://github.com/etcd-io/etcd/issues/11220',
    cause:
      'A power loss has damaged a member’s write-ahead log, so a checksum fails and it exits at every start.',
    writes: 'succeed',
    logged: /crc mismatch/,
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      for await (const file of glob(`${follower.folder}/data/member/wal/*.wal`)) {
        const log = await readFile(file);
        log.write('damaged', log.indexOf(VALUE));
        await writeFile(file, log);
      }
      await operator.start(follower);
    },
  },
];
