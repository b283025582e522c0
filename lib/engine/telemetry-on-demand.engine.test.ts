import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { live } from './handle.ts';
import { telemetryOnDemand } from './telemetry-on-demand.ts';
import { connectServices } from './services.ts';
import { answer, eventually, send, startQuorate } from './testdata/quorate.ts';
import { storesTelemetry } from './unused-telemetry.ts';

const RANGE = 'from=2026-01-01T00:00:00Z&to=2026-01-01T01:00:00Z';
const IN_PASSING = [
  '/api/pushes',
  '/api/senders',
  '/api/traces/storage',
  '/api/traces/names',
  `/api/traces?${RANGE}`,
  `/api/nodes/n1/signals?${RANGE}`,
];

const isRunning = (): boolean =>
  live()
    .threads()
    .some(({ name }) => name === 'telemetry');

test('questions in passing don’t start the thread, and get the answers that it would give', async (context) => {
  const quorate = await startQuorate();
  context.after(quorate.stop);
  const ask = () => Promise.all(IN_PASSING.map((address) => answer(`GET ${address}`)));
  const without = await ask();
  assert.deepEqual(
    without.filter(({ status }) => status !== 200),
    [],
  );
  assert.equal(isRunning(), false);

  assert.equal((await send('GET /loki/api/v1/labels')).status, 200);
  assert.equal(isRunning(), true);
  assert.deepEqual(await ask(), without);
  assert.equal(storesTelemetry(quorate.folder), false);
});

test('the first log line starts the thread, and is stored with its node', async (context) => {
  const quorate = await startQuorate({
    config: 'scrape_configs: [{ job_name: db, static_configs: [{ targets: ["127.0.0.1:1"] }] }]',
  });
  context.after(quorate.stop);
  await eventually('the node', async () =>
    (await (await send('GET /api/nodes')).text()).includes('127.0.0.1:1'),
  );
  const streams = [
    { stream: { instance: '127.0.0.1:1' }, values: [[`${Date.now() - 1000}000000`, 'no leader']] },
  ];
  const pushing = send('POST /loki/api/v1/push', { body: { streams } });
  await eventually('the start', async () => live().isTelemetryUnused?.() === false);
  assert.equal(await live().telemetry.isReady(), true);
  assert.equal((await pushing).status, 204);
  assert.match(await (await send('GET /loki/api/v1/label/node/values')).text(), /127\.0\.0\.1:1/);
  assert.equal(storesTelemetry(quorate.folder), true);
});

test('a reload starts the thread if the configuration needs it', async () => {
  for (const [text, expected] of [
    ['', 0],
    ['listen_push: { http: ["127.0.0.1:4318"] }', 1],
    ['forward: { logs: [{ url: "http://127.0.0.1:1" }] }', 1],
  ] as const) {
    let starts = 0;
    const none = () => ({});
    const { remote } = telemetryOnDemand(
      async () => void (starts += 1),
      none,
      () => [],
    );
    const loaded = loadConfig(text, 'q.yml');
    assert.ok(loaded.ok, text);
    await connectServices({
      data: none,
      watch: none,
      history: none,
      telemetry: () => remote,
    }).telemetry.configure(loaded.config);
    assert.equal(starts, expected, text);
  }
});
