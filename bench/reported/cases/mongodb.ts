import { rm } from 'node:fs/promises';

import type { Case } from '../case.ts';
import { admin } from '../mongodb.ts';

export { secured } from '../mongodb.ts';

export const cases: readonly Case[] = [
  {
    name: 'backup-locks-primary',
    source: 'https://github.com/RGBboy/mongodb-s3-backup/issues/13',
    writes: 'fail',
    inject: ({ leader }) => admin(leader, { fsync: 1, lock: true }),
  },
  {
    name: 'backup-locks-secondary',
    source: 'https://github.com/alestic/ec2-consistent-snapshot/issues/99',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: ({ follower }) => admin(follower, { fsync: 1, lock: true }),
  },
  {
    name: 'primary-starts-own-set',
    source: 'https://github.com/bitnami/charts/issues/2848',
    writes: 'vary',
    suspect: 'leader',
    needed: 'other',
    inject: async ({ leader, operator, follower, other }) => {
      await operator.kill(leader);
      await rm(`${leader.folder}/data`, { recursive: true });
      const reconnect = operator.hostOf(leader).drop(`ip saddr { ${follower.address}, ${other.address} }`);
      await operator.start(leader);
      await admin(leader, { replSetInitiate: { _id: 'q', members: [{ _id: 0, host: leader.address }] } });
      reconnect();
    },
  },
];
