import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { ReceiverPreviewSchema } from '#lib/alerting/receivers/api/schema.ts';
import { StatusSchema } from '#lib/status/schema.ts';
import { assertRejected, eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';

import { WatchdogSchema, WatchdogsSchema, WatchdogWithUrlSchema } from './schema.ts';

const TOKEN = 'hush-0123456789abcdef';
const quorate = await startQuorate({
  config: `
watchdogs: [{ name: prometheus, token: ${TOKEN}, period: 1h }]
notify:
  route: { receiver: ops, group_wait: 1h }
  receivers: [{ name: ops, discord_configs: [{ webhook_url: "http://127.0.0.1:1/hush", title: "{{ .Status }}!" }] }]
`,
});
after(quorate.stop);

const textOf = async (line: string): Promise<string> => (await send(line)).text();
const create = (name: string) =>
  read(WatchdogWithUrlSchema, 'POST /api/watchdogs', {
    body: { name, cron: '0 3 1 1 *', labels: { team: 'db' } },
  });
const find = async (name: string) =>
  (await read(WatchdogsSchema, 'GET /api/watchdogs')).watchdogs.find((each) => each.name === name);
const pathOf = ({ pingUrl }: { pingUrl: string }): string => new URL(pingUrl).pathname;

test('a job reports its start and its exit code, and a failure is an alert with its labels', async () => {
  const path = pathOf(await create('backup'));
  for (const [line, state] of [
    [`HEAD ${path}`, 'up'],
    [`GET ${path}/start`, 'running'],
    [`POST ${path}/fail`, 'failed'],
    [`POST ${path}/0`, 'up'],
    [`GET ${path}/137`, 'failed'],
  ] as const) {
    assert.equal((await send(line)).status, 200);
    assert.equal((await find('backup'))?.state, state, line);
  }
  const { labels } = await eventually(
    'the alert',
    async () => (await read(AlertsSchema, 'GET /api/alerts')).alerts[0],
  );
  assert.partialDeepStrictEqual(labels, { alertname: 'WatchdogFailed', watchdog: 'backup', team: 'db' });
});

test('the message of Alertmanager is a ping while its alert fires, but not when it has resolved', async () => {
  for (const [status, state] of [
    ['resolved', 'new'],
    ['firing', 'up'],
  ]) {
    const body = { version: '4', groupKey: '{}:{}', status };
    const headers = { 'content-length': String(JSON.stringify(body).length) };
    assert.equal((await send(`POST /api/ping/${TOKEN}`, { body, headers })).status, 200);
    assert.equal((await find('prometheus'))?.state, state);
  }
});

test('a ping URL is shown once, survives an edit, and can be replaced', async () => {
  const made = await create('report');
  const at = `/api/watchdogs/${made.id}`;
  const paused = await read(WatchdogSchema, `PUT ${at}`, { body: { ...made, isPaused: true }, version: 1 });
  assert.equal(paused.state, 'paused');
  assert.equal(await textOf(`GET ${pathOf(made)}`), 'OK\n');
  const replaced = await read(WatchdogWithUrlSchema, `POST ${at}/url`, { body: {} });
  const secrets = [TOKEN, ...[made, replaced].map((each) => pathOf(each).slice('/api/ping/'.length))];
  for (const path of ['/api/watchdogs', '/api/audit', '/api/events', '/api/v1/status/config']) {
    const text = await textOf(`GET ${path}`);
    assert.ok(/report|prometheus/.test(text) && !secrets.some((secret) => text.includes(secret)), path);
  }
  await assertRejected([
    [`GET ${pathOf(made)}`, 404, 'not-found', 'no watchdog has this ping URL'],
    [`GET ${pathOf(replaced)}/256`, 400, 'bad-request', 'exit code from /0 to /255'],
    [
      'POST /api/watchdogs',
      409,
      'conflict',
      'another watchdog',
      { body: { name: 'report', periodMs: 1000 } },
    ],
    ['POST /api/watchdogs', 400, 'bad-request', 'either periodMs or cron', { body: { name: 'x' } }],
    ['DELETE /api/watchdogs/file:prometheus', 409, 'read-only', 'configuration file', { version: 1 }],
  ]);
  assert.equal((await send(`DELETE ${at}`, { version: '*' })).status, 204);
  assert.equal((await send(`GET ${pathOf(replaced)}`)).status, 404);
});

test('the canary arrives soon after the start, and is neither a target nor an alert', async () => {
  const status = await eventually('the canary', async () => {
    const now = await read(StatusSchema, 'GET /api/status');
    return now.canary?.deliveredAt != null && now;
  });
  assert.deepEqual([status.canary?.stuck, status.scrapers.total], [null, 0]);
  assert.match(await textOf('GET /metrics'), /^quorate_canary_age_seconds(\{.*\})? \d/m);
  assert.match(await textOf('GET /api/v1/query?query=quorate_canary_timestamp_seconds'), /"value"/);
  assert.match(await textOf('GET /api/v1/query?query=up'), /"result":\[\]/);
  for (const path of ['v1/targets', 'v1/rules', 'v2/alerts', 'v2/receivers', 'alerts', 'events', 'incidents'])
    assert.doesNotMatch(await textOf(`GET /api/${path}`), /"canary"|quorate_canary/i, path);
});

test('a receiver of the configuration file shows its message, with its own texts', async () => {
  const { to, content } = await read(ReceiverPreviewSchema, 'GET /api/receivers/file:ops/preview');
  assert.equal(to, 'http://127.0.0.1:1/<secret>');
  assert.match(content, /"title": "firing!"/);
});
