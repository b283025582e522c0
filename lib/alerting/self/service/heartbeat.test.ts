import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { startWithCanary } from '#lib/alerting/service/testdata/canary.ts';

test('heartbeats are sent while the canary arrives; if they fail, an alert fires until they work again', async (t) => {
  let status = 200;
  const { outside, reader, states, until } = await startWithCanary(t, () => status);
  await until('two heartbeats', () => outside.received.length > 1);
  const [{ url, body } = { url: '', body: {} }] = outside.received;
  assert.equal(url, '/ping');
  assert.equal((body as WebhookPayload).commonLabels.alertname, 'Watchdog');

  status = 500;
  await until('the alert fires', () => states().includes('HeartbeatFailing firing'));
  status = 200;
  await until('the alert resolves', () => states().length === 0);
  const titles = (await reader.eventsAfter('0', 1000)).map(({ title }) => title.code);
  assert.deepEqual(
    titles.filter((code) => code.startsWith('heartbeat.')),
    ['heartbeat.failed', 'heartbeat.sent'],
  );
});
