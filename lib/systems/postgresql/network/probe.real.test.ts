import assert from 'node:assert/strict';
import { test } from 'node:test';

import { NO_POSTGRES } from '#bench/harness/postgres.ts';

import { isHealthyWith, startPrimary, startStandby, watch } from '../testdata/servers.ts';

const WAL_FUNCTIONS = [
  'pg_current_wal_lsn',
  'pg_last_wal_replay_lsn',
  'pg_control_checkpoint',
  'pg_stat_get_wal_receiver',
];

void test(
  'servers that refuse their WAL positions are healthy, and say so',
  { skip: NO_POSTGRES },
  async (t) => {
    const primary = await startPrimary(t);
    await primary.query(`REVOKE EXECUTE ON FUNCTION ${WAL_FUNCTIONS.join(', ')} FROM PUBLIC`);
    const { until } = watch(t, [primary, await startStandby(t, primary)]);
    const { why } = await until('it is read', isHealthyWith(1));
    assert.equal(why?.code, 'state.postgresql.partly-refused');
  },
);

void test('the database of the session can be copied and renamed', { skip: NO_POSTGRES }, async (t) => {
  const primary = await startPrimary(t);
  const { until } = watch(t, [primary]);
  for (const statement of [
    'CREATE DATABASE copy TEMPLATE postgres',
    'ALTER DATABASE postgres RENAME TO other; ALTER DATABASE other RENAME TO postgres',
  ]) {
    await until('it has a session', async ({ level }) => {
      const sessions = await primary.query(
        `SELECT FROM pg_stat_activity WHERE application_name = 'quorate'`,
        'template1',
      );
      return level === 'healthy' && sessions.length > 0;
    });
    await primary.query(statement, 'template1');
  }
});
