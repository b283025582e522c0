import { writeFile } from 'node:fs/promises';

import type { HeldOutCase } from '../case.ts';

export { secured } from '../../../conformance/systems/consul.ts';

const MONTH_S = 30 * 86_400;

export const cases: readonly HeldOutCase[] = [
  {
    name: 'offline-for-too-long',
    source: 'https://github.com/hashicorp/consul/issues/20110',
    cause:
      'By its own record, a server was offline for longer than server_rejoin_age_max, so it refuses to start.',
    writes: 'succeed',
    logged: /refusing to rejoin cluster/,
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      const record = { last_seen_unix: Math.round(Date.now() / 1000) - MONTH_S };
      await writeFile(`${follower.folder}/data/server_metadata.json`, JSON.stringify(record));
      await operator.start(follower);
    },
  },
];
