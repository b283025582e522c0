import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

import { GALERA_STATUS, serveMysql } from '../testdata/server.ts';
import type { Answer } from '../testdata/server.ts';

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
  sql.includes('MEMBER_STATE') ? ['a', state, role] : sql.includes('@@server_uuid') ? ['a', 'g'] : error;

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

const NO_PRIVILEGE = 1227;
const CHANNEL = { rows: [{ Channel_Name: 'dr', Replica_IO_Running: 'No', Replica_SQL_Running: 'No' }] };
/** The first key that a statement contains decides. */
const answering = (answers: Readonly<Record<string, Answer>>) => (sql: string) =>
  Object.entries(answers).find(([part]) => sql.includes(part))?.[1];
const writeToGroup = (group: string, gtids: string, channels: Answer, own = 'a') =>
  check(
    GROUP,
    {},
    answering({
      MEMBER_STATE: [own, 'ONLINE', 'PRIMARY'],
      '@@server_uuid': [own, group, '1', '0', gtids],
      '@@version': ['9.6.0'],
      view_change_uuid: ['', 'v'],
      'SHOW REPLICA STATUS': channels,
    }),
  );

void test('a group with transactions of another one gets a write only if it is known to have no channel', async () => {
  for (const [channels, expected] of [
    [CHANNEL, 'denied 0'],
    [NO_PRIVILEGE, 'denied 0'],
    [{ rows: [] }, 'ok 2'],
  ] as const) {
    const { outcome, writes } = await writeToGroup('g', 'g:1-5,\nother:1-3', channels);
    assert.equal(`${outcome} ${writes.length}`, expected);
  }
});

void test('a group with only its own transactions needs no privilege, even after its founder has failed', async () => {
  for (const primary of ['a', 'b'])
    assert.equal((await writeToGroup('H', 'a:1-2,\nh:1-5:tag:1,\nv:1', NO_PRIVILEGE, primary)).outcome, 'ok');
});

void test('a Galera server that replicates, or may do so, gets no write', async () => {
  for (const [signs, channels, expected] of [
    [{ Slaves_running: ['', '1'] }, CHANNEL, 'denied 0'],
    [{ gtid_slave_pos: ['0-2-7'] }, NO_PRIVILEGE, 'denied 0'],
    [{ Slaves_running: { rows: [] } }, NO_PRIVILEGE, 'denied 0'],
    [{ gtid_slave_pos: ['0-2-7'] }, { rows: [] }, 'ok 2'],
    [{}, NO_PRIVILEGE, 'ok 2'],
  ] as const) {
    const { outcome, writes } = await check(
      { write: WRITE },
      GALERA_STATUS,
      answering({ ...signs, 'ALL SLAVES': channels }),
    );
    assert.equal(`${outcome} ${writes.length}`, expected);
  }
});

void test('each group writes a row of its own, whichever member is the primary', async () => {
  const insertOf = async (group: string, own: string) =>
    (await writeToGroup(group, '', NO_PRIVILEGE, own)).queries.at(-2);
  assert.equal(await insertOf('x', 'a'), await insertOf('x', 'b'));
  assert.notEqual(await insertOf('x', 'a'), await insertOf('y', 'a'));
});

void test('of a source and its replicas, only a writable server without channels is written', async () => {
  const writesAt = async (readOnly: string, channel: Answer) =>
    (
      await check({ system: 'mysql', write: WRITE }, {}, (sql) =>
        sql.includes('@@read_only')
          ? [readOnly, '1']
          : /SLAVES? STATUS|REPLICA STATUS/.test(sql)
            ? channel
            : undefined,
      )
    ).writes.length;
  assert.deepEqual(
    [await writesAt('0', { rows: [] }), await writesAt('1', { rows: [] }), await writesAt('0', CHANNEL)],
    [2, 0, 0],
  );
});
