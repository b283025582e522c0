import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createProber } from '#lib/systems/service/probers.ts';

import { serveMysql } from '../testdata/server.ts';
import type { Answer } from '../testdata/server.ts';

const TABLE_DENIED = 1142;

/** Reads the status of a server three times. @returns its last error, and how often it was asked for one */
const read = async (state: string, recovery: Answer, applier: Answer) => {
  const { port, queries, close } = await serveMysql({}, (sql) => {
    if (sql.includes('@@server_uuid')) return ['a', 'g', '1', '1', ''];
    if (sql.includes('replication_group_members')) return ['a', '10.0.0.1', '3306', state];
    if (sql.includes('group_replication_recovery')) return recovery;
    return sql.includes('by_worker') ? applier : undefined;
  });
  const access = { authorization: `Basic ${btoa('quorate:secret')}`, tls: null };
  const prober = createProber(
    {
      kind: 'wire',
      protocol: 'mysql',
      others: [],
      request: 'group-replication',
      host: '127.0.0.1',
      port,
      isTls: false,
      access,
    },
    { clock: { wall: () => 0, mono: () => 0 }, connector: createConnector(), onReset: () => undefined },
  );
  const ask = () => new Promise<ProbeAnswer>((resolve) => void prober.probe(false, resolve));
  const [, , { body }] = [await ask(), await ask(), await ask()];
  prober.close();
  close();
  const { lastError } = JSON.parse(Buffer.from(body ?? []).toString()) as Record<string, unknown>;
  return [lastError, queries.filter((sql) => /group_replication_recovery|by_worker/.test(sql)).length];
};

void test('errors are only asked for while a server joins or has failed', async () => {
  const denied = { rows: [{ Last_IO_Error: 'Access denied', Last_SQL_Error: '' }] };
  assert.deepEqual(await read('RECOVERING', denied, TABLE_DENIED), ['Access denied', 3]);
  assert.deepEqual(await read('ONLINE', denied, TABLE_DENIED), [null, 0]);
  const duplicate = { rows: [{ Last_SQL_Error: 'Duplicate entry' }] };
  assert.deepEqual(await read('ERROR', { rows: [] }, duplicate), ['Duplicate entry', 6]);
});

void test('a query that our user may not run isn’t repeated, and the status is still read', async () => {
  assert.deepEqual(await read('ERROR', TABLE_DENIED, TABLE_DENIED), [null, 2]);
});
