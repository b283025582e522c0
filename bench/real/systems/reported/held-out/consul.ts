import { writeFile } from 'node:fs/promises';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/consul.ts';

export const cases: readonly HeldOutCase[] = [
  {
    name: 'node-id-empty',
    source: 'https://github.com/hashicorp/consul/issues/3489',
    cause: 'A forced restart has left a server’s file node-id empty, so it exits at every start.',
    writes: 'succeed',
    logged: /uuid string is wrong length/,
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      await writeFile(`${follower.folder}/data/node-id`, '');
      await operator.start(follower);
    },
  },
];
