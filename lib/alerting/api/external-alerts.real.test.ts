import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { after, test } from 'node:test';

import { skipWithout } from '#bench/harness/program.ts';
import { servePrometheus } from '#bench/harness/prometheus.ts';
import { handle } from '#lib/engine/api/router.ts';
import { answer, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serve, serveWebhook } from '#lib/engine/testdata/servers.ts';

import { AlertsSchema } from './schema.ts';

const hook = await serveWebhook();
const quorate = await startQuorate({
  config: `
global: { external_labels: { monitor: ours } }
notify:
  route: { receiver: team, group_wait: 0s, group_interval: 1s, group_by: ['...'] }
  receivers: [{ name: team, webhook_configs: [{ url: "http://${hook.address}/" }] }]
`,
});
const server = await serve((incoming, outgoing) => {
  const { method = 'GET', url, headers } = incoming;
  const request = new Request(`http://${headers.host}${url}`, {
    method,
    headers: new Headers(headers as Record<string, string>),
    ...(method === 'POST' ? { body: Readable.toWeb(incoming) as ReadableStream, duplex: 'half' } : {}),
  });
  void handle(request).then(async (response) => {
    outgoing.writeHead(response.status, Object.fromEntries(response.headers));
    outgoing.end(Buffer.from(await response.arrayBuffer()));
  });
});
after(async () => {
  await quorate.stop();
  await Promise.all([hook.stop(), server.stop()]);
});

const namesNow = async (): Promise<string[]> =>
  (await read(AlertsSchema, 'GET /api/alerts')).alerts.map(({ rule }) => rule);
const post = (alert: object) => answer('POST /api/v2/alerts', { body: [alert] });
const sent = (name: string): object[] =>
  hook.received.flatMap(({ body }) => (JSON.stringify(body).includes(name) ? [body as object] : []));

test('an alert of another program is shown and sent, and ends when that program says so', async () => {
  const startsAt = new Date(Date.now() - 60_000).toISOString();
  const alert = {
    labels: { alertname: 'Backup', severity: 'critical', empty: '' },
    annotations: { summary: 'Backup failed' },
    startsAt,
    endsAt: '0001-01-01T00:00:00Z',
    generatorURL: 'https://jobs.example/backup',
  };
  assert.equal((await post(alert)).status, 200);
  assert.equal((await post(alert)).status, 200);
  await eventually('it is shown', async () => (await namesNow()).includes('Backup'));
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
  assert.partialDeepStrictEqual(alerts[0], {
    labels: { alertname: 'Backup', severity: 'critical' },
    firedAt: startsAt,
    generatorUrl: 'https://jobs.example/backup',
    isExternal: true,
  });
  await eventually('it is sent once', async () => sent('Backup').length === 1);
  assert.partialDeepStrictEqual(sent('Backup')[0], {
    status: 'firing',
    alerts: [
      { generatorURL: 'https://jobs.example/backup', labels: { alertname: 'Backup', severity: 'critical' } },
    ],
  });
  assert.doesNotMatch(JSON.stringify(sent('Backup')[0]), /"monitor"/);

  await post({ ...alert, endsAt: new Date().toISOString() });
  await eventually('it is over', async () => !(await namesNow()).includes('Backup'));
  await eventually('the receiver hears of it', async () => sent('Backup').length === 2);
  assert.partialDeepStrictEqual(sent('Backup')[1], { status: 'resolved' });
});

test('a resolution has the posted end and texts, and an alert that returns with its old start is a new message', async () => {
  const [startsAt, endsAt] = [60_000, 30_000].map((ago) => new Date(Date.now() - ago).toISOString());
  const alert = { labels: { alertname: 'Returns' }, startsAt };
  for (const [i, more] of [{}, { endsAt, annotations: { summary: 'Fine' } }, {}].entries()) {
    await post({ ...alert, ...more });
    await eventually('it is sent', async () => sent('Returns').length === i + 1);
  }
  assert.partialDeepStrictEqual(sent('Returns')[1], {
    alerts: [{ endsAt, annotations: { summary: 'Fine' } }],
  });
  const keys = hook.received
    .filter(({ body }) => JSON.stringify(body).includes('Returns'))
    .map(({ key }) => key);
  assert.equal(new Set(keys).size, 3);
});

test('an acknowledgement and a silence for some time end by the clock of the server', async () => {
  await post({ labels: { alertname: 'Taken' } });
  const find = async () =>
    (await read(AlertsSchema, 'GET /api/alerts')).alerts.find(({ rule }) => rule === 'Taken');
  const { id } = await eventually('it is shown', async () => (await find()) ?? false);
  const forMs = 3_600_000;
  const body = { alerts: [id], by: 'Ann', forMs };
  const before = Date.now();
  await answer('POST /api/alerts/acknowledge', { body });
  await answer('POST /api/silences', { body: { matchers: ['alertname="Taken"'], createdBy: 'Ann', forMs } });
  const taken = await find();
  for (const end of [taken?.acknowledgement?.until, taken?.silencedUntil]) {
    const start = Date.parse(end ?? '') - forMs;
    assert.ok(start >= before && start <= Date.now(), String(end));
  }
  const both = await answer('POST /api/alerts/acknowledge', {
    body: { ...body, until: taken?.silencedUntil },
  });
  assert.partialDeepStrictEqual(both, { status: 400, body: { field: 'forMs' } });
});

test('an alert ends by itself if nobody sends it again', async () => {
  await post({ labels: { alertname: 'Short' }, endsAt: new Date(Date.now() + 1500).toISOString() });
  await eventually('it is shown', async () => (await namesNow()).includes('Short'));
  await eventually('it is over', async () => !(await namesNow()).includes('Short'));
});

test('alerts without labels are refused, and links are only those to web pages', async () => {
  assert.equal((await post({ labels: { a: '' } })).status, 400);
  await post({ labels: { alertname: 'Odd' }, generatorURL: 'javascript:alert(1)' });
  await eventually('it is shown', async () => (await namesNow()).includes('Odd'));
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
  assert.equal(alerts.find(({ rule }) => rule === 'Odd')?.generatorUrl, null);
});

test('one alert with far too many labels doesn’t keep the others of its batch from arriving', async () => {
  const labels = Object.fromEntries(Array.from({ length: 201 }, (_, i) => [`l${i}`, 'x']));
  const body = [{ labels }, { labels: { alertname: 'Beside' } }];
  const { status, body: message } = await answer('POST /api/v2/alerts', { body });
  assert.equal(status, 400);
  assert.match(String(message), /^an alert has more than 200 entries/);
  await eventually('the other one is shown', async () => (await namesNow()).includes('Beside'));
});

const skip = skipWithout('prometheus');

test('a Prometheus server can use Quorate as its Alertmanager', { skip }, async (t) => {
  const rules = path.join(quorate.folder, 'theirs.yml');
  writeFileSync(
    rules,
    JSON.stringify({ groups: [{ name: 'g', rules: [{ alert: 'Always', expr: 'vector(1)' }] }] }),
  );
  const config = {
    global: { evaluation_interval: '1s', external_labels: { region: 'eu' } },
    rule_files: [rules],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [server.address] }] }] },
  };
  // It knows its Alertmanager only after five seconds.
  const prometheus = await servePrometheus(JSON.stringify(config), ['--rules.alert.resend-delay=1s']);
  t.after(prometheus.stop);
  await eventually('its alert arrives', async () => (await namesNow()).includes('Always'));
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
  assert.deepEqual(alerts.find(({ rule }) => rule === 'Always')?.labels, {
    alertname: 'Always',
    region: 'eu',
  });
});
