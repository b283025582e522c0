import { administer } from '#bench/harness/mysql.ts';

import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/galera.ts';

export const cases: readonly Case[] = [
  {
    name: 'long-schema-change',
    source: 'https://github.com/mariadb-corporation/galera/issues/635',
    cause: 'An ALTER TABLE copies a large table in total order isolation, and all writes wait for it.',
    writes: 'fail',
    prepare: ({ leader }) =>
      administer(leader, [
        'CREATE TABLE shop.history (id INT PRIMARY KEY)',
        'INSERT INTO shop.history SELECT seq FROM shop.seq_1_to_50000',
      ]),
    // A costly column makes the copy of a small table take minutes.
    inject: ({ leader }) => {
      const column = 'digest CHAR(64) AS (SHA2(REPEAT(id, 1000000), 256)) STORED';
      administer(leader, [`ALTER TABLE shop.history ADD ${column}`]).catch(console.error);
    },
  },
  {
    name: 'donor-stays-desynced',
    source: 'https://github.com/mariadb-corporation/galera/issues/610',
    cause: 'A donor couldn’t reach a joining member for a state transfer, and has stayed desynced since.',
    writes: 'succeed',
    suspect: 'follower',
    isRoutine: true,
    // The same state as after the failed transfer.
    inject: ({ follower }) => administer(follower, ['SET GLOBAL wsrep_desync = ON']),
  },
  {
    name: 'member-left-read-only',
    isRoutine: true,
    source: 'https://github.com/inverse-inc/packetfence/issues/2593',
    cause: 'A script has set read_only on a member by mistake, so that member refuses its clients’ writes.',
    writes: 'succeed', // the client moves on to the next member
    suspect: 'leader',
    inject: ({ leader }) => administer(leader, ['SET GLOBAL read_only = ON']),
  },
];
