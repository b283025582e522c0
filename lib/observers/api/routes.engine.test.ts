import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { ClusterSchema, NodeSchema } from '#lib/status/schema.ts';

import { ReceiptSchema } from '../report.ts';
import { addObserver, startObserver } from '../testdata/observer.ts';
import { HearingsSchema } from './schema.ts';

const REPORT = 'POST /api/observer-reports';
const EMPTY = { ticket: null, version: null, isDelayed: false, nodes: [], found: {}, answers: [] };

const target = await serve((_request, response) => response.end());
const job = (name: string, more: object): object => ({
  name,
  pull: { authorization: { credentials: `secret-of-${name}` } },
  static_configs: [{ targets: [target.address], labels: { node: name } }],
  ...more,
});
const quorate = await startQuorate({
  config: JSON.stringify({ heartbeats: [job('far', { via: 'oslo' }), job('near', { observers: ['lima'] })] }),
});
after(() => Promise.all([quorate.stop(), target.stop()]));

const hears = async (cluster: string) =>
  (await read(HearingsSchema, `GET /api/observer-reports?cluster=${cluster}`)).hearings.map(
    (each) => each.hears,
  );

void test('an observer gets and reports only its own targets, and each report counts once', async () => {
  const headers = { authorization: `Bearer ${await addObserver('lima')}` };
  assert.equal((await send(REPORT, { body: EMPTY })).status, 401);
  assert.equal((await send('GET /api/nodes', { headers })).status, 403);
  const added = { kind: 'tcp', name: 'from-ui', address: target.address, scheme: 'http', path: '/' };
  assert.ok((await send('POST /api/targets', { body: { ...added, via: 'lima' } })).ok);

  await eventually('the report counts', async () => {
    const { ticket, assignment } = await read(ReceiptSchema, REPORT, { headers, body: EMPTY });
    assert.deepEqual(assignment?.match(/secret-of-\w+/g), ['secret-of-near']);
    assert.match(assignment, /"relayed":\["from-ui"\]/);
    const nodes = ['near', 'far'].map((pool) => ({ pool, address: target.address, phi: 0, silentMs: 0 }));
    const body = { ...EMPTY, ticket: { ...ticket, ageMs: 0 } };
    await read(ReceiptSchema, REPORT, { headers, body: { ...body, nodes } });
    await read(ReceiptSchema, REPORT, { headers, body });
    assert.deepEqual([await hears('near'), await hears('far')], [[true], [null]]);
    return true;
  });
});

void test('a target behind an observer is up, and unknown with an alert once the token is revoked', async (t) => {
  t.after(await startObserver('oslo'));
  const shows = (state: string, level: string): Promise<boolean> =>
    eventually(
      state,
      async () =>
        (await read(NodeSchema, 'GET /api/nodes/far')).state === state &&
        (await read(ClusterSchema, 'GET /api/clusters/far')).verdict.level === level,
    );
  await shows('up', 'healthy');

  assert.ok((await send('DELETE /api/observers/oslo')).ok);
  await shows('unknown', 'unknown');
  assert.match((await read(ClusterSchema, 'GET /api/clusters/far')).verdict.sentence.text, /oslo is silent/);
  await eventually('the alert', async () =>
    (await (await send('GET /api/v1/alerts')).text()).includes('The observer oslo is silent'),
  );
});
