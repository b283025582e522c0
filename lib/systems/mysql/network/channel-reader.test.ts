import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createStatementGate } from '#lib/probes/statement-gate.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { serveMysql } from '../testdata/server.ts';
import { createChannelReader } from './channel-reader.ts';
import { connectMysql } from './connection.ts';
import { gated, waitAfter } from './gated.ts';

void test('a denied query is repeated only with signs of a channel, rarely, and after a new login', async (t) => {
  const { port, queries, close } = await serveMysql({}, (sql) => (sql.startsWith('SHOW') ? 1227 : undefined));
  t.after(close);
  const access = { ...OPEN_ACCESS, authorization: `Basic ${btoa('quorate:secret')}` };
  const place = { host: '127.0.0.1', port, isTls: false, access };
  const connection = await connectMysql(place, createConnector(), t.signal, () => undefined);
  let now = 0;
  // This server can't change the user.
  const logInAgain = async () => void queries.push('login');
  const options = { clock: { ...systemClock, mono: () => now }, connector: createConnector() };
  const read = await createChannelReader(
    gated({ ...connection, logInAgain }, createStatementGate(place, options, waitAfter)),
  );
  for (const hasSigns of [false, false, false, true, true]) {
    assert.equal((await read(() => hasSigns)).mayHaveSources, hasSigns);
    now += 20_000;
  }
  assert.deepEqual(queries.slice(1), ['SHOW ALL SLAVES STATUS', 'login', 'SHOW ALL SLAVES STATUS']);
});
