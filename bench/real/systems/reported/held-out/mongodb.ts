import { chmod, copyFile } from 'node:fs/promises';

import type { HeldOutCase } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/mongodb.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'key-file-too-open',
    source: 'https://github.com/bitnami/bitnami-docker-mongodb/issues/262',
    cause: 'Others may read a member’s key file, so it exits at every start.',
    writes: 'succeed',
    logged: /are too open/,
    inject: (scene) =>
      restartOne(scene, scene.follower, async (command) => {
        const file = `${scene.follower.folder}/key`;
        await copyFile(`${scene.secrets.folder}/key`, file);
        await chmod(file, 0o644);
        return command.map((option) => (option.startsWith('--keyFile=') ? `--keyFile=${file}` : option));
      }),
  },
];
