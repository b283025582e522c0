import { writeFile } from 'node:fs/promises';

import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/zookeeper.ts';

export const cases: readonly Case[] = [
  {
    name: 'epoch-ahead-of-leader',
    source:
      'https://docs.google.com/document/d/e/2PACX-1vTmZ5BkCSb4B5SLU8XhMhVqyP5phPhI2DluicnwZgHsCEn6IHJZpx6Phd1DITPIJD3UgiQa-Rddx-6B/pub',
    cause: 'One server has stored a higher epoch than the leader has, so it refuses to follow it.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    // The version in the report took the epoch from the last transaction. Now it has a file.
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      await writeFile(`${follower.folder}/data/version-2/acceptedEpoch`, '100');
      await operator.start(follower);
    },
  },
  {
    name: 'epoch-older-than-data',
    source: 'https://github.com/strimzi/strimzi-kafka-operator/issues/8295',
    cause: 'A server’s stored epoch is older than its last transaction, so it exits at every start.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: async ({ follower, operator }) => {
      await operator.kill(follower);
      await writeFile(`${follower.folder}/data/version-2/currentEpoch`, '0');
      await operator.start(follower);
    },
  },
];
