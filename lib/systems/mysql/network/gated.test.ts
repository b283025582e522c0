import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { probeEverySecond } from '#lib/systems/testdata/every-second.ts';

import type { MysqlStatus } from '../endpoint.ts';
import { GALERA_STATUS, serveMysql } from '../testdata/server.ts';

const TABLE_DENIED = 1142;
const access = { authorization: `Basic ${btoa('quorate:secret')}`, tls: null };

/** Reads a status for 25 s from a server that refuses some statements. */
const read = async (t: TestContext, request: MysqlStatus, refused: RegExp) => {
  const { port, queries, close } = await serveMysql(GALERA_STATUS, (sql) =>
    refused.test(sql) ? TABLE_DENIED : undefined,
  );
  t.after(close);
  const place = { host: '127.0.0.1', port, isTls: false, others: [], access };
  const bodies = await probeEverySecond({ kind: 'wire', protocol: 'mysql', request, ...place }, 25);
  return { bodies, queries, refusals: queries.filter((sql) => refused.test(sql)).length };
};

for (const refused of [/PROCESSLIST/, /Threads_connected/, /max_connections', 'max/, /@@gtid_binlog_state/])
  void test(`a source that refuses ${refused.source} is still read, and isn’t asked again at once`, async (t) => {
    const { bodies, refusals } = await read(t, 'replication', refused);
    assert.ok(
      bodies.every((body) => body.includes('"role":"source"')),
      bodies[0],
    );
    assert.equal(refusals, 1);
  });

for (const [request, refused] of [
  ['galera', /LIKE 'wsrep/],
  ['group-replication', /group_members/],
  ['replication', /@@version/],
] as const)
  void test(`${request}: a status that is refused is held back, and the server is still heard`, async (t) => {
    const { bodies, queries, refusals } = await read(t, request, refused);
    assert.deepEqual([new Set(bodies), refusals], [new Set(['{"denial":"error 1142"}']), 1]);
    assert.equal(queries.filter((sql) => sql === 'SELECT 1').length, 25);
  });
