import { cp, rename, rm } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';

import type { SecuredSystem } from '#bench/harness/cluster/secured-system.ts';
import { eventually } from '#bench/harness/wait.ts';

/** Copies the folder `data` of each member, and puts it back after an election and a write, which are then lost. */
export const restoreFolders =
  (write: SecuredSystem['write']): NonNullable<SecuredSystem['restore']> =>
  async (all, whileStopped) => {
    await whileStopped(async () => {
      for (const { folder } of all) await cp(`${folder}/data`, `${folder}/backup`, { recursive: true });
    });
    await eventually('a write after the backup', async () => {
      await pause(3000);
      await write(all);
      return true;
    });
    await pause(3000); // Quorate sees the later epoch
    await whileStopped(async () => {
      for (const { folder } of all) {
        await rm(`${folder}/data`, { recursive: true });
        await rename(`${folder}/backup`, `${folder}/data`);
      }
    });
  };
