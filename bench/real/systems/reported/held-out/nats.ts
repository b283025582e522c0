import { readFile, writeFile } from 'node:fs/promises';

import type { HeldOutCase } from '../case.ts';
import { restartOne } from '../restart-one.ts';

export { secured } from '../../../conformance/systems/nats.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'routes-lack-login',
    source: 'https://github.com/nats-io/k8s/issues/288',
    cause:
      'The servers demand a login for routes, but the URLs of their routes have none, so they reject each other.',
    writes: 'fail',
    logged: /authentication error|Authorization Violation/,
    inject: async (scene) => {
      for (const member of scene.all)
        await restartOne(scene, member, async (command) => {
          const file = `${member.folder}/nats.conf`;
          const login = 'authorization { user: route, password: route },';
          await writeFile(file, (await readFile(file, 'utf8')).replace('cluster {', `cluster { ${login}`));
          return command;
        });
    },
  },
];
