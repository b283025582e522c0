import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Client } from 'pg';

import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';

import { limitsQuery, reportOf } from './limits.ts';

const MIB = 2 ** 20;

void test('a role without privileges learns what holds the WAL', { skip: NO_POSTGRES }, async (t) => {
  const server = await startPostgres();
  t.after(server.remove);
  const { url } = await server.createDatabase();
  const report = async (at = url) => {
    const client = new Client(at);
    await client.connect();
    const results = [await client.query(limitsQuery(true)).finally(() => client.end())].flat();
    return reportOf(results.at(-1)?.rows[0]?.usage);
  };
  const ids = { resource: 'transaction-ids', part: '', free: 1_944_483_647, allowed: 1_944_483_647 };
  const healthy = await report();
  assert.deepEqual(healthy.risks, []);
  assert.deepEqual(healthy.limits.slice(1), [
    ids,
    { ...ids, part: 'multixact', free: 1_744_483_647, allowed: 1_744_483_647 },
  ]);
  const other = new Client({ host: '127.0.0.1', port: server.port, user: 'postgres', password: 'p' });
  await server.query(`ALTER ROLE postgres PASSWORD 'p'`);
  await other.connect();
  await eventually('it counts the session of another role, and its own', async () => {
    const [connections] = (await report()).limits;
    assert.deepEqual(connections, { resource: 'connections', part: '', free: 95, allowed: 97 });
    return true;
  });
  await other.end();

  for (const setting of ['archive_mode = on', `archive_command = '/bin/false'`, `max_wal_size = '32MB'`])
    await server.query(`ALTER SYSTEM SET ${setting}`);
  await server.restart();
  await server.query(`SELECT pg_create_physical_replication_slot('reports', true)`);
  await server.query(`SELECT pg_logical_emit_message(true, 'ballast', repeat('x', ${50 * MIB}))`);
  const { limits, risks } = await eventually('archiving has failed', async () => {
    const found = await report();
    return found.risks?.includes('failing-archive') === true && found;
  });
  assert.deepEqual(risks, ['failing-archive', 'inactive-slot']);
  const holders = limits.filter((each) => 'holder' in each);
  assert.deepEqual(
    holders.map(({ holder, part }) => [holder, part]),
    [
      ['inactive-slot', 'reports'],
      ['failing-archive', ''],
    ],
  );
  const [{ ready } = {}] = await server.query(
    `SELECT count(*)::int AS ready FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'`,
  );
  const [slot = 0, archive = 0] = holders.map(({ held }) => held / MIB);
  assert.equal(Math.floor(slot), 50);
  assert.equal(Math.floor(archive / 16), ready);

  const standby = await startPostgres({ standbyOf: server });
  t.after(standby.remove);
  const ofStandby = await report(url.replace(`:${server.port}/`, `:${standby.port}/`));
  assert.deepEqual(
    [ofStandby.limits.map(({ resource }) => resource), ofStandby.risks],
    [['connections'], []],
  );
});
