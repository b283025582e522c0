import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

import { GALERA_STATUS, serveMysql } from '../testdata/server.ts';

const access = { ...OPEN_ACCESS, authorization: `Basic ${btoa('quorate:secret')}` };
const GROUP = { system: 'mysql-group-replication', write: WRITE };

/** @returns the outcome, and the first words of each statement */
const check = async (target: Partial<ClientTarget>, ...behavior: Parameters<typeof serveMysql>) => {
  const { port, queries, close } = await serveMysql(...behavior);
  const { outcome } = await checkOnce({ system: 'galera', port, access, ...target }).finally(close);
  return {
    outcome,
    queries,
    writes: queries.filter((sql) => /^(?:INSERT|COMMIT)/.test(sql)).map((sql) => sql.split(' (')[0]),
  };
};
const inGroup = (state: string, role: string, error?: number) => (sql: string) =>
  sql.includes('@@server_uuid') ? ([state, role] as const) : error;

void test('a read from Galera waits for the cluster, except at a server that is behind on purpose', async () => {
  for (const [state, waits] of [
    ['Synced', true],
    ['Donor/Desynced', false],
  ] as const) {
    const { outcome, queries } = await check({}, { ...GALERA_STATUS, wsrep_local_state_comment: state });
    assert.deepEqual([outcome, queries.some((sql) => sql.includes('wsrep_sync_wait'))], ['ok', waits]);
  }
});

void test('a server that is set to reject queries fails the read', async () => {
  const { outcome } = await check({}, GALERA_STATUS, (sql) =>
    sql.includes('reject') ? ['ALL', ''] : undefined,
  );
  assert.equal(outcome, 'failed');
});

void test('a write is committed', async () => {
  const write = { ...WRITE, name: 'ops.checks' };
  assert.deepEqual((await check({ write }, GALERA_STATUS)).writes, ['INSERT INTO `ops`.`checks`', 'COMMIT']);
  const { outcome, writes } = await check(GROUP, {}, inGroup('ONLINE', 'PRIMARY'));
  assert.deepEqual([outcome, writes], ['ok', ['INSERT INTO `quorate`.`write_check`', 'COMMIT']]);
});

void test('a server that wouldn’t replicate the write gets none', async () => {
  for (const { outcome, writes } of [
    await check(GROUP, {}, inGroup('OFFLINE', '')),
    await check({ write: WRITE }, { ...GALERA_STATUS, wsrep_cluster_status: 'Disconnected' }),
    await check({ write: WRITE }, GALERA_STATUS, (sql) =>
      sql.includes('@@wsrep_on') ? ['0', ''] : undefined,
    ),
  ])
    assert.deepEqual([outcome, writes], ['failed', []]);
});

void test('errors about our user or table are no outage, and all others are', async () => {
  const errors = {
    1142: 'denied',
    1146: 'denied',
    1226: 'denied',
    1114: 'failed',
    1290: 'failed',
    1047: 'failed',
    1040: 'unreachable',
  };
  for (const [error, expected] of Object.entries(errors))
    assert.equal(
      (await check(GROUP, {}, inGroup('ONLINE', 'PRIMARY', Number(error)))).outcome,
      expected,
      error,
    );
});

void test('a name that is no table isn’t sent', async () => {
  const { outcome, queries } = await check({ write: { ...WRITE, name: 'a.b`; DROP' } }, GALERA_STATUS);
  assert.deepEqual([outcome, queries], ['denied', []]);
});
