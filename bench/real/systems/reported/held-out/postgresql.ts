import { readFile, writeFile } from 'node:fs/promises';

import { Client } from 'pg';

import { MAX_CONNECTIONS } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';

import { secured as withSuperuser } from '../../../conformance/systems/postgresql.ts';
import type { HeldOutCase } from '../case.ts';

const connect = async ({ address }: Member, user: string): Promise<Client> => {
  const ssl = { rejectUnauthorized: false };
  const client = new Client({ host: address, user, password: 's', database: 'postgres', ssl });
  await client.on('error', () => undefined).connect();
  return client;
};

const send = async (member: Member, user: string, sql: string): Promise<void> => {
  const client = await connect(member, user);
  await client.query(sql).finally(() => client.end());
};

/** Its client is no superuser, for whom connections are reserved. */
export const secured: Secured = (secrets) => {
  const system = withSuperuser(secrets);
  let primary: Member | undefined;
  return {
    ...system,
    setPassword: async (password, all) => {
      await system.setPassword?.(password, all);
      [primary] = all;
      if (primary)
        await send(primary, 'postgres', "CREATE ROLE app LOGIN PASSWORD 's'; GRANT INSERT ON orders TO app");
    },
    write: async () => primary && send(primary, 'app', 'INSERT INTO orders VALUES (now())'),
  };
};

export const cases: readonly HeldOutCase[] = [
  {
    name: 'standby-allows-fewer-connections',
    source: 'https://github.com/alphagov/govuk-puppet/pull/6418',
    cause: 'A standby has a lower max_connections than its primary, so it exits at every start.',
    writes: 'succeed',
    logged: /is a lower setting than on the primary/,
    inject: async ({ follower, operator }) => {
      await send(follower, 'postgres', `ALTER SYSTEM SET max_connections = ${MAX_CONNECTIONS / 2}`);
      await operator.shutDown(follower);
      await operator.start(follower);
    },
  },
  {
    name: 'idle-connections-pile-up',
    source: 'https://github.com/cgwire/zou/issues/1011',
    cause:
      'An application leaves its connections open and idle after ROLLBACK, until they use up max_connections.',
    writes: 'fail',
    logged: /remaining connection slots are reserved/,
    inject: ({ leader }) => {
      const leak = async (): Promise<unknown> => (await connect(leader, 'app')).query('BEGIN; ROLLBACK');
      const timer = setInterval(() => void leak().catch(() => undefined), 200);
      return () => clearInterval(timer);
    },
  },
  {
    name: 'replication-not-in-hba',
    source: 'https://github.com/gabridome/docs/issues/6',
    cause: 'The primary’s pg_hba.conf has no entry for replication, so it rejects the standbys.',
    writes: 'succeed',
    logged: /no pg_hba.conf entry for replication/,
    // The report is about a first connection. These standbys have one, so it is ended.
    inject: async ({ leader }) => {
      const file = `${leader.folder}/db/hba.conf`;
      await writeFile(file, (await readFile(file, 'utf8')).replace('all,replication', 'all'));
      await send(leader, 'postgres', 'SELECT pg_reload_conf()');
      await send(leader, 'postgres', 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
    },
  },
];
