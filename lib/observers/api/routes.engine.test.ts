import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { json } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { NewReporterSchema } from '#lib/accounts/api/schema.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { ClusterSchema, NodeSchema } from '#lib/status/schema.ts';

import { ReceiptSchema } from '../report.ts';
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

const add = async (name: string): Promise<string> =>
  (await read(NewReporterSchema, 'POST /api/observers', { body: { name } })).token;
const hears = async (cluster: string) =>
  (await read(HearingsSchema, `GET /api/observer-reports?cluster=${cluster}`)).hearings.map(
    (each) => each.hears,
  );

void test('an observer gets and reports only its own targets, and each report counts once', async () => {
  const headers = { authorization: `Bearer ${await add('lima')}` };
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
  const api = await serve(async (request, response) => {
    const headers = { authorization: request.headers.authorization ?? '' };
    const answer = await send(`POST ${request.url}`, {
      headers,
      body: await json(request).catch(() => null),
    });
    response.writeHead(answer.status).end(await answer.text());
  });
  const observer = spawn(process.execPath, ['bin/quorate.ts', 'observe', '--url', `http://${api.address}`], {
    env: { NODE_ENV: 'test', QUORATE_TOKEN: await add('oslo') },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  t.after(() => {
    observer.kill();
    return api.stop();
  });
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
