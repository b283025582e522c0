import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AuditSchema } from '#lib/accounts/api/schema.ts';
import { ReceiverSchema } from '#lib/alerting/receivers/api/schema.ts';
import { ClusterSchema, StreamDeltaSchema } from '#lib/status/schema.ts';
import { answer, eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveWebhook, startRaft } from '#lib/engine/testdata/servers.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';

import { currentPageUrl } from './deprecated.ts';
import { withFormerFields } from './former-fields.ts';
import { jsonSchema } from './openapi.ts';

const kv = await startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '1');
const hook = await serveWebhook();
const quorate = await startQuorate({ config: `{ clusters: [${kv.config}], self: { canary: [] } }` });
after(() => Promise.all([quorate.stop(), kv.stop(), hook.stop()]));
await eventually('kv is healthy', async () => {
  const { verdict, summary } = await read(ClusterSchema, 'GET /api/clusters/kv');
  return verdict.level === 'healthy' && summary.mostSuspect !== null;
});

const get = async (address: string): Promise<unknown> => (await answer(`GET ${address}`)).body;
const valueAt = (body: unknown, path: string): unknown =>
  path.split('.').reduce((value, key): unknown => Reflect.get(Object(value), key), body);
const assertSame = (body: unknown, former: string, current: string): void => {
  assert.notEqual(valueAt(body, former), undefined, former);
  assert.deepEqual(valueAt(body, former), valueAt(body, current));
};

test('renamed fields have both names', async () => {
  for (const [address, former, current] of [
    ['/api/clusters', 'clusters.0.quorum.needs', 'clusters.0.quorum.quorumSize'],
    ['/api/clusters/kv', 'summary.strongest.fused', 'summary.mostSuspect.phi'],
    ['/api/clusters/kv', 'members.1.fused', 'members.1.phi'],
    [`/api/clusters/kv?at=${new Date().toISOString()}`, 'cuts', 'brokenLinks'],
    ['/api/nodes', 'nodes.2.fused', 'nodes.2.phi'],
    ['/api/nodes/kv-1', 'suspicion.fused', 'phi'],
    ['/embed/topology/data', 'cluster.cuts', 'cluster.brokenLinks'],
    ['/embed/suspicion/data?node=kv-1', 'node.suspicion.fused', 'node.suspicion.phi'],
  ] as const)
    assertSame(await get(address), former, current);
});

test('only fields get another name, not the labels of users', () => {
  const labels = { phi: 'x', quorumSize: 'y', removed: 'z' };
  const delta = Object.freeze({ nodes: [Object.freeze({ phi: null, labels })], removed: ['a'] });
  assert.deepEqual(withFormerFields(StreamDeltaSchema, delta), {
    nodes: [{ phi: null, fused: null, labels }],
    removed: ['a'],
    gone: ['a'],
  });
});

test('channels are receivers, also in events and in the audit log', async () => {
  const body = { name: 'ops', url: `http://${hook.address}/` };
  for (const collection of ['channels', 'receivers']) {
    const { id } = await read(ReceiverSchema, `POST /api/${collection}`, { body });
    const one = `/api/${collection}/${id}`;
    assert.equal((await send(`PUT ${one}`, { body })).status, 428);
    await read(ReceiverSchema, `PUT ${one}`, { body: { ...body, groupWaitMs: 7 }, version: 1 });
    assert.partialDeepStrictEqual(await get('/api/channels'), { channels: [{ id, groupWaitMs: 7 }] });
    for (const tested of [one, `/api/${collection}`])
      assert.partialDeepStrictEqual(await answer(`POST ${tested}/test`, { body }), { body: { ok: true } });
    assert.equal((await send(`DELETE ${one}`, { version: 2 })).status, 204);
  }
  const changes = (await read(AuditSchema, 'GET /api/audit')).changes.map((change) =>
    JSON.stringify({ ...change, id: 0, at: 0 }).replaceAll(/ch-\w+/g, 'ID'),
  );
  assert.equal(changes.length, 6);
  assert.deepEqual(changes.slice(3), changes.slice(0, 3));
  const { events } = await read(EventsSchema, 'GET /api/events?kind=deploy,channel.changed');
  assert.deepEqual(
    events.map(({ kind }) => kind),
    Array(6).fill('receiver.changed'),
  );
  assert.equal(valueAt(await get('/api/events?kind=notification.sent'), 'events.0.detail.status'), 200);
});

test('former spellings of addresses and filters are understood', async () => {
  const looked = await answer('POST /api/targets/look', { body: { url: hook.address } });
  assert.equal(valueAt(looked, 'body.address'), hook.address);
  assert.equal(valueAt(await get('/api/v1/rules?file[]=ready'), 'data.groups.0.name'), 'quorate');
  assert.equal(valueAt(await get('/api/nodes?cursor='), 'nodes.length'), 3);
  const { status, headers } = await send('GET /api/nodes/?limit=1');
  assert.deepEqual([status, headers.get('location')], [308, '/api/nodes?limit=1']);
});

test('OpenAPI marks former names as deprecated, and no current ones', async () => {
  assert.equal(valueAt(jsonSchema(StreamDeltaSchema), 'properties.gone.deprecated'), true);
  const document = await get('/api/openapi.json');
  const cluster = '/api/clusters/{cluster}.get.responses.200.content.application/json.schema.properties';
  assert.deepEqual(
    ['/api/targets/look.post', `${cluster}.cuts`, '/api/targets/probe.post', `${cluster}.brokenLinks`].map(
      (path) => valueAt(document, `paths.${path}.deprecated`),
    ),
    [true, true, undefined, undefined],
  );
});

test('a time may be a date, lack its seconds, or be an HTTP date', async () => {
  const midnight = '2026-01-31T00:00:00.000Z';
  for (const text of [
    '2026-01-31',
    '2026-01-31T00:00Z',
    '2026-01-31 08:00:00+0800',
    'Sat, 31 Jan 2026 00:00:00 GMT',
  ]) {
    const at = encodeURIComponent(text);
    assert.equal(valueAt(await get(`/api/events/density?to=${at}`), 'to'), midnight, text);
    assert.equal(
      currentPageUrl(new URL(`http://localhost/nodes?at=${at}`))?.searchParams.get('at'),
      midnight,
    );
  }
  for (const at of [midnight, '2026-02-30', '1', 'Invalid Date', ''])
    assert.equal(currentPageUrl(new URL(`http://localhost/?at=${at}`)), null, at);
});

test('the first scrape has measured values for the event loop, and all CPU time', async () => {
  const { user, system } = process.cpuUsage();
  const text = await (await send('GET /metrics')).text();
  const valueOf = (name: string): number =>
    Number(new RegExp(`^quorate_main_${name} (.*)`, 'm').exec(text)?.[1]);
  assert.ok(valueOf('nodejs_eventloop_lag_mean_seconds') > 0);
  assert.ok(valueOf('process_cpu_seconds_total') >= (user + system) / 1e6);
});

test('the snapshot and the deltas of the live stream have the former names', async (t) => {
  const left = new AbortController();
  t.after(() => left.abort());
  const { body } = await send('GET /api/stream', { signal: left.signal });
  let text = '';
  body
    ?.pipeTo(new WritableStream({ write: (bytes) => void (text += Buffer.from(bytes).toString()) }))
    .catch(() => undefined); // ends with the test
  const seen = (frame: string): Promise<boolean> =>
    eventually(frame, async () => new RegExp(`event: ${frame}\ndata: .*"needs":2`).test(text));
  assert.ok(await seen('snapshot'));
  await kv.kill('kv-3');
  assert.ok(await seen('delta'));
  await eventually('a verdict with it', async () => /"params":\{[^}]*"needs":2/.test(text));
});
