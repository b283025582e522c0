import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { AuditSchema, NewReporterSchema } from '#lib/accounts/api/schema.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { respondToApi } from '#lib/engine/api/listener.ts';
import { live } from '#lib/engine/handle.ts';
import { assertRejected, eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { StatusSchema } from '#lib/status/schema.ts';

import { ReceiptSchema } from '../report.ts';
import { readOwnSummary } from '../service/own-summary.ts';
import { createReporter } from '../service/reporter.ts';
import { summaryOf } from '../testdata/summaries.ts';
import { SiteSchema, SitesSchema } from './schema.ts';

process.env.QUORATE_TEST_COMMANDS = '1';
const config = `self: { external_url: "https://edge.example" }
detection: { max_silence: 2s }
heartbeats: [{ name: web, static_configs: [{ targets: ["127.0.0.1:1"] }] }]
`;
const quorate = await startQuorate({ config });
const server = await serve((request, response) => respondToApi(request, response) || response.end('<html>'));
after(() => Promise.all([server.stop(), quorate.stop()]));

const add = async (name: string): Promise<string> =>
  (await read(NewReporterSchema, 'POST /api/sites', { body: { name } })).token;
let sequence = 0;
const reportOf = (token: string, summary: object = summaryOf(), instance = 'a') => ({
  headers: { authorization: `Bearer ${token}` },
  body: { instance, sequence: (sequence += 1), digest: String(sequence), summary },
});
const REPORT = 'POST /api/site-reports';

test('without accounts too, a report needs a site’s token, which allows nothing else and can be revoked', async () => {
  const old = await add('oslo');
  const { token } = await read(NewReporterSchema, 'POST /api/sites/oslo/token');
  const { body, headers } = reportOf(token);
  assert.equal((await read(ReceiptSchema, REPORT, { body, headers })).site, 'oslo');
  await assertRejected([
    [REPORT, 401, 'unauthorized', 'no site has this token', { body }],
    [REPORT, 401, 'unauthorized', 'no site has this token', reportOf(old)],
    ['GET /api/sites', 403, 'forbidden', 'only lets the site "oslo" report', { headers }],
    ['POST /api/sites', 409, 'conflict', 'exists already', { body: { name: 'oslo' } }],
    ['POST /api/sites', 400, 'bad-request', 'letters', { body: { name: '../a b' } }],
  ]);
  await send('DELETE /api/sites/oslo');
  assert.equal((await send(REPORT, reportOf(token))).status, 401);
  const { changes } = await read(AuditSchema, 'GET /api/audit');
  assert.deepEqual(
    changes.map(({ action, subject }) => `${action} ${subject}`),
    ['deleted oslo', 'changed oslo', 'created oslo'],
  );
});

test('a summary of another version reads, within the limits and without links that aren’t HTTP', async () => {
  const known = summaryOf({ down: 70, url: 'javascript:alert(1)' });
  const cluster = {
    id: 'x',
    name: 'a\u202eb',
    level: 'molten',
    text: { en: 'x'.repeat(999), fr: '' },
    ageMs: 0,
  };
  const counts = { ...known.counts, clusters: { healthy: 120, molten: 30 } };
  const summary = { ...known, more: 1, counts, clusters: Array.from({ length: 150 }, () => cluster) };
  await read(ReceiptSchema, REPORT, reportOf(await add('上海'), summary));
  const { level, url, omitted, clusters, incidents } = await read(SiteSchema, 'GET /api/sites/上海?lang=zh');
  assert.deepEqual([level, url, omitted], ['unknown', null, { clusters: 50, alerts: 20, incidents: 0 }]);
  assert.deepEqual([clusters[0]?.name, clusters[0]?.text.length], ['a\\u202eb', 300]);
  assert.equal(incidents[0]?.text, 'kv-0 已失去多数派。');
});

test('two instances with one token alert, until the site is removed', async () => {
  const token = await add('twins');
  for (const instance of 'ababa') await send(REPORT, reportOf(token, summaryOf(), instance));
  const firing = async () => (await read(AlertsSchema, 'GET /api/alerts?q=SiteDuplicated')).alerts[0];
  assert.equal((await eventually('it fires', firing)).labels.site, 'twins');
  await send('DELETE /api/sites/twins');
  await eventually('it resolves', async () => (await firing()) === undefined);
});

test('after a reload, an instance reports its clusters and alerts; with stalled detection, it is unknown', async () => {
  await writeFile(path.join(quorate.folder, 'hub.token'), `${await add('self')}\r\n`);
  const hub = `hub: { url: "http://${server.address}/", authorization: { credentials_file: hub.token } }`;
  await writeFile(path.join(quorate.folder, 'quorate.yml'), config + hub);
  await send('POST /-/reload');
  const site = () => read(SiteSchema, 'GET /api/sites/self?lang=zh');
  await eventually('its alert arrives', async () =>
    (await site()).alerts.some(({ name }) => name === 'NodeDown'),
  );
  const { counts, clusters } = await site();
  assert.deepEqual([counts.nodes.down, clusters[0]?.url], [1, 'https://edge.example/clusters/web']);
  assert.match(clusters[0]?.text ?? '', /已宕机/);
  const found = await read(SitesSchema, 'GET /api/sites?q=WEB');
  assert.deepEqual([found.sites.map(({ name }) => name), found.hub?.error], [['self'], null]);

  const stall = live()
    .stall?.('watch', 12_000)
    .catch(() => undefined);
  await eventually('it is stalled', async () => (await site()).state === 'stalled');
  assert.equal((await site()).clusters[0]?.level, 'unknown');
  await stall;
});

test('a site says why its reports fail, and a standby sends none', async () => {
  assert.match(JSON.stringify(loadConfig('hub: { url: "http://127.0.0.1:1" }', null)), /token is missing/);
  let [ms, isActive, url] = [0, true, `http://${server.address}/login`];
  const reporter = createReporter({
    config: () => {
      const loaded = loadConfig(`hub: { url: "${url}", bearer_token: wrong }`, null);
      return loaded.ok ? loaded.config.hub : null;
    },
    read: readOwnSummary,
    connector: createConnector([]),
    clock: { wall: Date.now, mono: () => ms },
    isActive: () => isActive,
  });
  await reporter.report();
  assert.match(reporter.status()?.error ?? '', /answered 200 \(HTML.*address of a Quorate/);
  url = `http://${server.address}`;
  await reporter.report();
  ms += 30_000;
  await reporter.report();
  const trouble = await eventually('every page says so', async () =>
    (await read(StatusSchema, 'GET /api/status')).troubles.find(({ kind }) => kind === 'hub'),
  );
  assert.match(trouble.reason, /answered 401.*no site has this token/);
  isActive = false;
  await reporter.report();
  assert.equal(reporter.status(), null);
});
