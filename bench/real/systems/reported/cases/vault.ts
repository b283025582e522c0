import { mkdir, readFile, rename } from 'node:fs/promises';

import type { Case } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/vault.ts';

export const cases: readonly Case[] = [
  {
    name: 'audit-log-rotated',
    source: 'https://github.com/hashicorp/vault/issues/11949',
    cause: 'After a log rotation the active server can’t open its only audit log, and so refuses requests.',
    writes: 'fail',
    suspect: 'leader',
    // Permissions don't stop root, so a folder stands for the file with the wrong owner.
    inject: async ({ leader, operator }) => {
      const log = `${leader.folder}/audit.log`;
      await rename(log, `${log}.1`);
      await mkdir(log);
      for (const pid of operator.hostOf(leader).pids())
        if ((await readFile(`/proc/${pid}/cmdline`, 'utf8')).includes('vault.json'))
          process.kill(pid, 'SIGHUP');
    },
  },
  {
    name: 'cluster-address-wrong',
    source: 'https://github.com/jitsi/infra-configuration/pull/941',
    cause:
      'The servers advertise a cluster port on which nothing listens, so standbys can’t forward requests.',
    writes: 'succeed', // the client follows a redirect
    inject: async (scene) => {
      for (const member of scene.all)
        await restartOne(scene, member, (command) => [
          'env',
          `VAULT_CLUSTER_ADDR=https://${member.address}:444`,
          ...command,
        ]);
      await scene.operator.awaitWrites();
    },
  },
];
