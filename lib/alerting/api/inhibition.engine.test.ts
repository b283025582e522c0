import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics, serveWebhook } from '#lib/engine/testdata/servers.ts';

import { RuleGroupSchema, RuleSchema } from '../rules/api/schema.ts';
import { GettableAlertSchema } from './alertmanager/schema.ts';
import { AlertsSchema } from './schema.ts';

let isPowerLost = true;
const target = await serveMetrics(
  () => `power{site="north"} ${isPowerLost ? 0 : 1}\nlamp{site="north"} 0\nlamp{site="south"} 0\n`,
);
const hook = await serveWebhook();
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"] }] }]
notify:
  route: { receiver: team, group_by: ['...'], group_wait: 1s, group_interval: 1s }
  receivers: [{ name: team, webhook_configs: [{ url: "http://${hook.address}/" }] }]
  inhibit_rules:
    - { source_matchers: [alertname="PowerLost"], target_matchers: [alertname="Dark"], equal: [site] }
`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([target.stop(), hook.stop()]);
});

const alertsNow = async () => (await read(AlertsSchema, 'GET /api/alerts')).alerts;
const statesNow = async (): Promise<string> =>
  (await alertsNow())
    .map(({ rule, labels, state }) => `${rule} ${labels.site} ${state}`)
    .toSorted()
    .join(', ');
const darkMessages = (site: string): number =>
  hook.received
    .map(({ body }) => JSON.stringify(body))
    .filter((text) => text.includes('Dark') && text.includes(site)).length;

test('nobody is notified of an alert while another one explains it, and the page says which', async () => {
  await read(RuleGroupSchema, 'PUT /api/rules/groups/house', { version: 0, body: { intervalMs: 1000 } });
  const add = (name: string, expr: string) =>
    read(RuleSchema, 'POST /api/rules', {
      body: { group: 'house', name, expr, labels: { severity: 'critical' } },
    });
  await add('PowerLost', 'power == 0');
  await eventually('the source fires', async () => (await statesNow()).includes('PowerLost north firing'));
  await add('Dark', 'lamp == 0');
  const expected = 'Dark north suppressed, Dark south firing, PowerLost north firing';
  await eventually('one of the others is inhibited', async () => (await statesNow()) === expected);
  await eventually('the other one is sent', async () => darkMessages('south') === 1);
  assert.equal(darkMessages('north'), 0);

  const alerts = await alertsNow();
  const [inhibited] = alerts.filter(({ state }) => state === 'suppressed');
  const source = alerts.find(({ rule }) => rule === 'PowerLost');
  assert.equal(inhibited?.inhibitedBy, source?.id);
  assert.match(inhibited?.explain.text ?? '', /Nobody is notified while PowerLost fires/);
  const listed = await read(z.array(GettableAlertSchema), 'GET /api/v2/alerts?inhibited=false');
  assert.deepEqual(listed.map(({ labels }) => `${labels.alertname} ${labels.site}`).toSorted(), [
    'Dark south',
    'PowerLost north',
  ]);

  isPowerLost = false;
  await eventually('it is no longer inhibited', async () =>
    (await statesNow()).startsWith('Dark north firing'),
  );
  await eventually('it is sent', async () => darkMessages('north') === 1);
});
