import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { AlertNotificationsSchema, AlertsSchema } from '#lib/alerting/api/schema.ts';
import type { WebhookPayload } from '#lib/alerting/notify/payload.ts';
import { ReceiverTestSchema } from '#lib/alerting/receivers/api/schema.ts';
import { assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics, serveWebhook } from '#lib/engine/testdata/servers.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';

import { RuleGroupSchema, RuleMessageSchema, RuleSchema, RuleWarningsSchema } from './schema.ts';

const used = { disk: 0.5, queue: 0.85 };
const target = await serveMetrics(() => `disk ${used.disk}\nqueue ${used.queue}\n`);
const hook = await serveWebhook();
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"] }] }]
rule_overrides: [{ alert: CertificateExpiring, threshold: 7d }, { alert: ServiceFailing, threshold: 1000% }]
notify:
  route: { receiver: team, group_by: ['...'], group_wait: 1s, group_interval: 1s }
  receivers: [{ name: team, webhook_configs: [{ url: "http://${hook.address}/" }] }]
`,
});
after(() => Promise.all([quorate, target, hook].map((each) => each.stop())));
await read(RuleGroupSchema, 'PUT /api/rules/groups/house', { version: 0, body: { intervalMs: 1000 } });

const draftOf = (name: string, annotations: object) => ({
  group: 'house',
  name,
  expr: `${name} > 0.8`,
  labels: { severity: 'warning' },
  annotations: { quorate_unit: 'percentunit', quorate_critical_threshold: '0.9', ...annotations },
});
const sent = (name: string) =>
  hook.received
    .flatMap(({ body }) => (body as WebhookPayload).alerts)
    .filter(({ labels }) => labels.alertname === name)
    .map(({ status, labels, annotations }) => `${status} ${labels.severity} ${annotations.summary}`);
const alertsOf = async (name: string) =>
  (await read(AlertsSchema, 'GET /api/alerts')).alerts.filter(({ rule }) => rule === name);
const until = (name: string, expected: string) =>
  eventually(
    `${name}: ${expected}`,
    async () =>
      (await alertsOf(name)).map(({ severity, state, value }) => `${severity} ${state} ${value}`).join() ===
      expected,
  );
const untilSent = (name: string, count: number) =>
  eventually(`${count} messages`, async () => sent(name).length >= count);

test('one rule warns, becomes critical and recovers, and each message has its value and threshold', async () => {
  await read(RuleSchema, 'POST /api/rules', {
    body: draftOf('disk', { quorate_quantity: 'Fullest disk', quorate_resolve_when: 'disk <= 0.75' }),
  });
  used.disk = 0.812;
  await untilSent('disk', 1);
  const [warning] = await alertsOf('disk');
  assert.match(warning?.explain.text ?? '', /^Current value 81\.2%; threshold > 80%\./);
  assert.deepEqual(Object.keys(warning?.annotations ?? {}), ['summary']);
  used.disk = 0.95;
  await until('disk', 'critical firing 0.95,warning suppressed 0.95');
  assert.deepEqual(
    (await alertsOf('disk')).map(({ limit }) => limit),
    ['> 0.9', '> 0.8'],
  );
  await untilSent('disk', 2);
  used.disk = 0.87;
  await until('disk', 'critical firing 0.87,warning suppressed 0.87');
  used.disk = 0.78;
  await until('disk', 'warning firing 0.78');
  await untilSent('disk', 3);
  used.disk = 0.75;
  await untilSent('disk', 4);
  assert.deepEqual(sent('disk'), [
    'firing warning Fullest disk on house: 81.2%, above 80%.',
    'firing critical Fullest disk on house: 95%, above 90%.',
    'resolved critical Fullest disk on house. The value is now 78%.',
    'resolved warning Fullest disk on house. The value is now 75%.',
  ]);
});

test('outside its hours a warning waits, and a critical alert that is exempt doesn’t', async () => {
  const inThreeDays = new Date(Date.now() + 3 * 86_400_000).toUTCString().slice(0, 3);
  const draft = draftOf('queue', {
    summary: 'At {{ $value }}',
    quorate_hours: `${inThreeDays} 09:00-17:00 UTC`,
    quorate_critical_hours: 'always',
  });
  const { id, version } = await read(RuleSchema, 'POST /api/rules', { body: draft });
  await until('queue', 'warning firing 0.85');
  const [waiting] = await alertsOf('queue');
  const { notifications } = await read(
    AlertNotificationsSchema,
    `GET /api/alerts/${encodeURIComponent(waiting?.id ?? '')}/notifications`,
  );
  assert.match(notifications[0]?.texts[0]?.text ?? '', /notifies only during \w+ 09:00-17:00 UTC/);
  used.queue = 0.95;
  await untilSent('queue', 1);
  used.queue = 0.85;
  await untilSent('queue', 2);
  assert.deepEqual(sent('queue'), ['firing critical At 95%', 'resolved critical At 95%']);
  const annotations = { ...draft.annotations, quorate_hours: 'Mon-Sun 00:00-24:00 UTC' };
  await read(RuleSchema, `PUT /api/rules/${id}`, { version, body: { ...draft, annotations } });
  await untilSent('queue', 3);
  assert.equal(sent('queue')[2], 'firing warning At 85%');
});

test('a setting that couldn’t act is refused', async () => {
  for (const [annotations, reason] of [
    [{ quorate_critical_threshold: '0.7' }, /quorate_critical_threshold must be past/],
    [{ quorate_hours: '9 to 5' }, /quorate_hours must be days/],
    [{ quorate_critical_hours: 'always' }, /quorate_critical_hours .* needs/],
  ] as const)
    await assertRejected([
      ['POST /api/rules', 400, 'bad-request', reason, { body: draftOf('a', annotations) }],
    ]);
});

test('the message of a draft can be read, and sent as a test that isn’t taken for the alert', async () => {
  const body = { ...draftOf('draft', {}), series: { labels: { instance: 'db' }, value: 0.93 } };
  const { title, text, labels } = await read(RuleMessageSchema, 'POST /api/rules/message', { body });
  assert.deepEqual(
    [title, text, labels.severity],
    ['🔴 Critical: draft on db: 93%, above 90%', '', 'critical'],
  );
  assert.ok(
    (await read(ReceiverTestSchema, 'POST /api/rules/message/test', { body: { ...body, receiver: 'team' } }))
      .ok,
  );
  assert.deepEqual(
    [sent('draft'), sent('Test of draft')],
    [[], ['firing critical Test: draft on db: 93%, above 90%.']],
  );
  await assertRejected([
    [
      'POST /api/rules/message/test',
      404,
      'not-found',
      'no receiver',
      { body: { ...body, receiver: 'nobody' } },
    ],
  ]);
});

test('the file takes a threshold with its unit; one out of reach and a signal without its setting are reported', async () => {
  assert.match((await read(RuleSchema, 'GET /api/rules/ready-CertificateExpiring')).expr, /< 604800$/);
  const body = { group: 'house', name: 'Writes', expr: `${SIGNALS['write-latency'].query('')} > 250` };
  await read(RuleSchema, 'POST /api/rules', { body });
  const { rules } = await read(RuleWarningsSchema, 'GET /api/rules/warnings');
  assert.deepEqual(rules.flatMap(({ warnings }) => warnings.map(({ text }) => text)).toSorted(), [
    'The value can never be above 1,000%: its range ends at 100%.',
    'Write latency needs a write check that is on and succeeds.',
  ]);
});
