import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { RuleSchema } from '#lib/alerting/rules/api/schema.ts';
import { eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import { shopMetrics } from '#lib/infrastructure/testdata/istio.ts';

import { IncidentPageSchema, IncidentsSchema } from './schema.ts';

const counts: [number, number] = [0, 0];
let state: 'idle' | 'failing' | 'unreadable' | 'working' = 'idle';
const proxy = await serveMetrics(() => {
  if (state === 'failing') counts[1] += 50;
  if (state === 'working') counts[0] += 100_000;
  return state === 'unreadable'
    ? '{'
    : shopMetrics({
        'in>web': counts,
        'web>cart': counts,
        'job>ads': counts,
        'in>api': counts,
        'api>store': counts,
      });
});
const store = await serveMetrics(() => '');
await store.stop();
const quorate = await startQuorate({
  config: `scrape_configs: [{ job_name: mesh, scrape_interval: 1s, static_configs: [{ targets: ["${proxy.address}"] }] }]
heartbeats: [{ name: store, interval: 1s, tcp: {}, static_configs: [{ targets: ["${store.address}"] }] }]
`,
});
after(async () => {
  await quorate.stop();
  await proxy.stop();
});

const incidents = async () => (await read(IncidentsSchema, 'GET /api/incidents')).incidents;
const pageOf = (id = '') => read(IncidentPageSchema, `GET /api/incidents/${id}`);

test('each origin of errors has one incident, unless it pages as a cluster, and only successful calls end it', async () => {
  await eventually('the store pages', async () => {
    const [first] = await incidents();
    return first !== undefined && (await pageOf(first.id)).alerts.some((alert) => alert.state === 'firing');
  });
  const path = '/api/rules/ready-ServiceFailing';
  const rule = await read(RuleSchema, `GET ${path}`);
  await read(RuleSchema, 'POST /api/rules', {
    body: { ...rule, group: 'shop', name: 'ShopFailing', forMs: 0, keepFiringForMs: 0, tests: '' },
  });

  await read(RuleSchema, `POST ${path}/enabled`, { body: { enabled: false } });
  state = 'failing';
  const { id } = await eventually(
    'cart has an incident',
    async () => (await incidents()).find(({ service }) => service === 'shop/cart') ?? false,
  );
  assert.deepEqual((await incidents()).flatMap(({ service }) => service ?? []).sort(), [
    'shop/ads',
    'shop/cart',
  ]);
  const { summary, alerts, history } = await pageOf(id);
  assert.deepEqual(
    [summary.title, ...summary.impact].map(({ text }) => text),
    ['Requests to cart are failing.', 'About 100% of its requests fail.', 'The errors reach in, web.'],
  );
  assert.deepEqual(new Set(alerts.map(({ labels }) => labels.service)), new Set(['shop/cart']));
  assert.ok(history.some(({ kind }) => kind === 'alert.firing'));

  state = 'unreadable';
  await eventually(
    'the alert is held',
    async () => (await pageOf(id)).alerts[0]?.explain?.code === 'alert.explain.no-data',
  );
  await eventually('the incident says so', async () => (await pageOf(id)).title.code === 'service.unknown');

  state = 'working';
  await eventually('it ends', async () => (await pageOf(id)).state === 'ending');
  const ended = await pageOf(id);
  assert.deepEqual(
    [ended.title.text, ended.isUnmonitored, ended.alerts[0]?.state],
    ['Calls to cart failed.', undefined, 'resolved'],
  );
});
