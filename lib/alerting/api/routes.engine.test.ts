import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';

import { ClustersSchema } from '#lib/status/schema.ts';
import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics, serveWebhook } from '#lib/engine/testdata/servers.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';

import { ReceiverSchema } from '../receivers/api/schema.ts';
import { RuleGroupSchema, RuleSchema } from '../rules/api/schema.ts';
import type { RuleDto } from '../rules/api/schema.ts';
import { AlertsSchema } from './schema.ts';
import type { AlertDto, AlertsDto } from './schema.ts';

/** The temperature of each room, which the tests change. */
const rooms = new Map([
  ['attic', 41],
  ['cellar', 12],
  ['hall', 35],
]);
const target = await serveMetrics(() =>
  [...rooms].map(([room, value]) => `temperature{room="${room}",cluster="house"} ${value}\n`).join(''),
);
const webhook = await serveWebhook();
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"], labels: { instance: sensor } }] }]
`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([target.stop(), webhook.stop()]);
});

const create = (rule: object): Promise<RuleDto> =>
  read(RuleSchema, 'POST /api/rules', { body: { group: 'house', ...rule } });
const readAlerts = (query = ''): Promise<AlertsDto> => read(AlertsSchema, `GET /api/alerts?${query}`);
const summaryOf = ({ rule, labels, state }: AlertDto): string => `${rule} ${labels.room} ${state}`;

/** Survives a scrape that fails because the machine is busy. */
const TEMPERATURE = 'last_over_time(temperature[5m])';
let hot: RuleDto;
before(async () => {
  await read(RuleGroupSchema, 'PUT /api/rules/groups/house', { version: 0, body: { intervalMs: 1000 } });
  await read(ReceiverSchema, 'POST /api/receivers', {
    body: {
      name: 'pager',
      url: `http://${webhook.address}/hook`,
      matchers: ['alertname="Hot"'],
      groupBy: ['alertname'],
      groupWaitMs: 0,
      groupIntervalMs: 1000,
    },
  });
  hot = await create({
    name: 'Hot',
    expr: `${TEMPERATURE} > 30`,
    labels: { severity: 'critical' },
    annotations: { summary: '{{ $labels.room }} has {{ $value }} °C' },
  });
  await create({ name: 'Warm', expr: `${TEMPERATURE} > 10`, forMs: 3_600_000 });
  await create({ name: 'Dull', expr: `${TEMPERATURE} == 35`, labels: { severity: 'info' } });
  await eventually('all alerts are there', async () => (await readAlerts()).alerts.length === 6);
});

test('alerts are listed by urgency, with counts of all that match the filters except the state', async () => {
  const all = await readAlerts();
  assert.deepEqual(all.counts, { critical: 2, warning: 1, pending: 3, suppressed: 0, resolved: 0 });
  assert.deepEqual(
    all.alerts.map(({ rule, severity, state }) => `${rule} ${severity} ${state}`),
    [
      ...['Hot critical firing', 'Hot critical firing', 'Dull info firing'],
      ...['Warm warning pending', 'Warm warning pending', 'Warm warning pending'],
    ],
  );
  const pending = await readAlerts('state=pending');
  assert.deepEqual([pending.alerts.length, pending.counts], [3, all.counts]);
  assert.equal((await readAlerts('cluster=house')).alerts.length, 6);
  assert.deepEqual((await readAlerts('cluster=elsewhere')).alerts, []);
});

test('pages of alerts have every alert once', async () => {
  const first = await readAlerts('limit=4');
  const second = await readAlerts(`limit=4&cursor=${first.next}`);
  assert.deepEqual([first.alerts.length, second.alerts.length, second.next], [4, 2, null]);
  assert.equal(new Set([...first.alerts, ...second.alerts].map(({ id }) => id)).size, 6);
});

test('an alert explains its state in the language of the user', async () => {
  const { alerts } = await readAlerts();
  const attic = alerts.find((alert) => summaryOf(alert) === 'Hot attic firing');
  assert.partialDeepStrictEqual(attic, {
    ruleId: hot.id,
    cluster: 'house',
    node: null,
    value: 41,
    limit: '> 30',
    fired24h: 1,
    incident: null,
    annotations: { summary: 'attic has 41 °C' },
  });
  assert.match(attic?.explain.text ?? '', /^Current value 41; threshold > 30\. True since .*, firing since /);
  const warm = alerts.find(({ state }) => state === 'pending');
  assert.match(warm?.explain.text ?? '', /fires after 1.h, in (59.m|1.h)/);
  const chinese = await readAlerts('lang=zh');
  assert.match(chinese.alerts[0]?.explain.text ?? '', /\p{Script=Han}/u);
});

/** A message in Alertmanager's format, version 4. */
interface Message {
  readonly status: string;
  readonly receiver: string;
  readonly version: string;
  readonly groupKey: string;
  readonly externalURL: string;
  readonly alerts: readonly {
    readonly status: string;
    readonly labels: Record<string, string>;
    readonly endsAt: string;
    readonly generatorURL: string;
    readonly fingerprint: string;
  }[];
}
const messages = (): Message[] => webhook.received.map(({ body }) => body as Message);

test('a receiver gets the alerts that its matchers select, in the format of Alertmanager, and their end', async () => {
  const firing = await eventually('a message', async () => messages()[0]);
  assert.partialDeepStrictEqual(firing, {
    receiver: 'pager',
    status: 'firing',
    version: '4',
    groupKey: '{}/{alertname="Hot"}:{alertname="Hot"}',
    groupLabels: { alertname: 'Hot' },
    truncatedAlerts: 0,
  });
  for (const { endsAt, generatorURL, fingerprint } of firing.alerts) {
    assert.deepEqual(
      [endsAt, generatorURL],
      ['0001-01-01T00:00:00Z', `${firing.externalURL}/rules/${hot.id}`],
    );
    assert.match(fingerprint, /^[0-9a-f]{16}$/);
  }
  assert.deepEqual(firing.alerts.map(({ labels }) => labels.room).toSorted(), ['attic', 'hall']);
  const notified = await eventually('the alert names its notification', async () =>
    (await readAlerts()).alerts.find(
      ({ rule, notification }) => rule === 'Hot' && notification?.state === 'sent',
    ),
  );
  assert.equal(notified.notification?.receiver, 'pager');

  const live = await readAlerts();
  rooms.set('attic', 20);
  await eventually('the attic has cooled', async () => {
    const { alerts } = await readAlerts('state=resolved');
    return alerts.some((alert) => summaryOf(alert) === 'Hot attic resolved');
  });
  const { counts, alerts } = await readAlerts('state=resolved');
  assert.deepEqual([counts.critical, counts.resolved, alerts.length], [1, 1, 1]);
  assert.match(alerts[0]?.explain.text ?? '', /^Its condition was true from /);
  assert.equal(alerts[0]?.expr, 'last_over_time(temperature[5m]) > 30');
  await eventually('the receiver knows', async () =>
    messages().some((message) =>
      message.alerts.some(({ status, labels }) => status === 'resolved' && labels.room === 'attic'),
    ),
  );

  const past = await readAlerts(`at=${live.at}`);
  const stateOf = ({ id, state, since, firedAt, fired24h, notification }: AlertDto) => ({
    ...{ id, state, since, firedAt, fired24h },
    notified: [notification?.state, notification?.receiver],
  });
  assert.deepEqual([past.counts, past.alerts.map(stateOf)], [live.counts, live.alerts.map(stateOf)]);
});

test('deleting a rule ends its alerts', async () => {
  await answer(`DELETE /api/rules/${hot.id}`, { version: 1 });
  await eventually('its alerts are over', async () =>
    (await readAlerts()).alerts.every(({ rule }) => rule !== 'Hot'),
  );
  const { events } = await read(EventsSchema, 'GET /api/events?kind=rule.changed&limit=1');
  assert.partialDeepStrictEqual(events[0], { actor: 'local', title: { text: 'Rule Hot deleted.' } });
  const { clusters } = await read(ClustersSchema, 'GET /api/clusters');
  const names = clusters.map(({ name }) => name);
  assert.deepEqual(names, ['house'], 'only the scrape job is one, not the label of an alert');
});

test('a wrong filter is named with what it may be', () =>
  assertRejected([
    [
      'GET /api/alerts?state=silent',
      400,
      'bad-request',
      'state: "silent" is not one of firing, pending, suppressed, resolved',
    ],
    ['GET /api/alerts?limit=1001', 400, 'bad-request', 'limit: "1001" is not a whole number from 1 to 1000'],
    ['GET /api/alerts?at=soon', 400, 'bad-request', 'at: "soon" isn’t a valid time'],
  ]));
