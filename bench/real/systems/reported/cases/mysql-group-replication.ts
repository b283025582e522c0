import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';

import { administer } from '#bench/harness/mysql.ts';

import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/mysql-group-replication.ts';

export const cases: readonly Case[] = [
  {
    name: 'switchover-waits',
    source: 'https://bugs.mysql.com/bug.php?id=119197',
    cause: 'A change of the primary waits for an open transaction, and new ones are refused meanwhile.',
    writes: 'fail',
    inject: async ({ leader, follower }) => {
      const [row] = await administer(follower, ['SELECT @@server_uuid']);
      administer(leader, ['BEGIN', 'DO SLEEP(300)']).catch(console.error);
      await pause(1000);
      administer(leader, [`SELECT group_replication_set_as_primary('${row?.[0]}', 300)`]).catch(
        console.error,
      );
    },
  },
  {
    name: 'errant-transaction',
    source: 'https://github.com/wagnerjfr/mysql-group-replication-docker-compose/issues/6',
    cause: 'A server has executed transactions that the group lacks, so it may not join.',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'other',
    inject: async ({ follower }) => {
      await administer(follower, [
        'STOP GROUP_REPLICATION',
        'SET GLOBAL super_read_only = OFF',
        'CREATE DATABASE stray',
      ]);
      await assert.rejects(administer(follower, ['START GROUP_REPLICATION']));
    },
  },
];
