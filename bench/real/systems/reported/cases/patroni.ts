import { chmod, writeFile } from 'node:fs/promises';

import { run } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { binFolder } from '#bench/harness/patroni.ts';

import type { Case } from '../case.ts';

export { secured } from '../../../conformance/systems/patroni.ts';

const sql = ({ address }: Member, ...lines: string[]): Promise<string> =>
  run([
    `${binFolder()}/psql`,
    '-XAt',
    ...lines.flatMap((line) => ['-c', line]),
    `host=${address} user=postgres password=s`,
  ]);

export const cases: readonly Case[] = [
  {
    name: 'replication-password',
    source: 'https://github.com/patroni/patroni/issues/1489',
    writes: 'succeed',
    suspect: 'follower',
    margin: 0,
    needed: 'leader',
    inject: ({ leader }) =>
      sql(
        leader,
        `ALTER ROLE replicator PASSWORD 'new'`,
        'SELECT pg_terminate_backend(pid) FROM pg_stat_replication',
      ),
  },
  {
    name: 'data-folder-unreadable',
    source: 'https://github.com/patroni/patroni/issues/1826',
    writes: 'succeed', // unlike the version in the report, Patroni 3 fails over
    suspect: 'leader',
    inject: ({ leader }) => chmod(`${leader.folder}/db/data`, 0),
  },
  {
    name: 'agent-locked-out',
    source: 'https://github.com/patroni/patroni/issues/443',
    writes: 'vary',
    suspect: 'leader',
    // The client shares Patroni's role, so its login is refused by address instead of by password.
    inject: async ({ leader }) => {
      const rules = `host all all ${leader.address}/32 reject\nhost all,replication all all scram-sha-256\n`;
      await writeFile(`${leader.folder}/db/data/pg_hba.conf`, rules);
      await sql(
        leader,
        'SELECT pg_reload_conf(), pg_sleep(0.5)',
        `SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name LIKE 'Patroni%'`,
      );
    },
  },
  {
    name: 'replica-lacks-log',
    source: 'https://github.com/patroni/patroni/issues/2022',
    writes: 'succeed',
    suspect: 'follower',
    margin: 1,
    inject: async ({ leader, follower, operator }) => {
      const reconnect = operator.hostOf(leader).drop(`ip saddr ${follower.address}`);
      await sql(
        leader,
        'ALTER SYSTEM SET wal_keep_size = 0',
        'ALTER SYSTEM SET max_slot_wal_keep_size = 48',
        'SELECT pg_reload_conf()',
      );
      await sql(
        leader,
        `SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = '${follower.name}'`,
      );
      for (let i = 0; i < 6; i += 1) await sql(leader, 'SELECT pg_switch_wal(), pg_sleep(0.5)', 'CHECKPOINT');
      reconnect();
    },
  },
  {
    name: 'store-times-out',
    source: 'https://github.com/patroni/patroni/issues/2167',
    cause: 'Requests to the configuration store time out, so the primary demotes itself.',
    writes: 'fail',
    // In the report, the store was Consul and soon answered again.
    inject: ({ all, operator }) => {
      for (const member of all) operator.hostOf(member).drop('tcp sport 2379');
    },
  },
  {
    name: 'absent-synchronous-standby',
    source: 'https://github.com/patroni/patroni/issues/3468',
    cause: 'synchronous_standby_names names a standby that is gone, so every commit waits for it.',
    writes: 'fail',
    suspect: 'leader',
    // The same setting as Patroni left behind.
    inject: ({ leader }) =>
      sql(leader, `ALTER SYSTEM SET synchronous_standby_names = 'gone'`, 'SELECT pg_reload_conf()'),
  },
];
