import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { answer, assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveWebhook } from '#lib/engine/testdata/servers.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { ReceiverSchema, RotationSchema } from '../receivers/api/schema.ts';
import { SilencesSchema } from '../silences/api/schema.ts';
import { AlertNotificationsSchema, AlertsSchema, LinkedAlertsSchema } from './schema.ts';
import type { AlertDto } from './schema.ts';

const pager = await serveWebhook();
const quorate = await startQuorate({
  config: `
notify:
  route: { receiver: pager, group_by: [alertname], group_wait: 0s, group_interval: 1s, repeat_interval: 1h }
  receivers:
    - { name: pager, webhook_configs: [{ url: "http://${pager.address}/" }] }
    - { name: spare, webhook_configs: [{ url: "http://${pager.address}/" }] }
`,
});
after(async () => {
  await quorate.stop();
  await pager.stop();
});

const messages = (): WebhookPayload[] => pager.received.map(({ body }) => body as WebhookPayload);
const post = (name: string, instance: string, changes: object = {}) =>
  answer('POST /api/v2/alerts', { body: [{ labels: { alertname: name, instance }, ...changes }] });
const alertsNow = async (query = ''): Promise<AlertDto[]> =>
  (await read(AlertsSchema, `GET /api/alerts?${query}`)).alerts;
const ownersOf = async (name: string, query = ''): Promise<string[]> =>
  (await alertsNow(query))
    .filter(({ rule }) => rule === name)
    .map(({ labels, acknowledgement }) => `${labels.instance}: ${acknowledgement?.by ?? 'nobody'}`)
    .toSorted();
/** The token of the link in the newest message about a rule. */
const linkIn = (name: string): Promise<string> =>
  eventually('a message with a link', async () =>
    messages()
      .findLast(({ groupLabels, status }) => groupLabels.alertname === name && status === 'firing')
      ?.acknowledgeURL?.split('/respond/')
      .at(1),
  );

test('the link in a message shows its alerts, and acknowledges them only on request', async () => {
  await post('DiskFull', 'a');
  const token = await linkIn('DiskFull');
  const { alerts } = await read(LinkedAlertsSchema, `GET /api/responses/${token}`);
  assert.deepEqual(
    alerts.map(({ labels }) => labels.instance),
    ['a'],
  );
  assert.deepEqual(await ownersOf('DiskFull'), ['a: nobody'], 'a preview of the link changes nothing');
  const before = new Date().toISOString();

  const body = { action: 'acknowledge', by: 'Ann' };
  assert.equal((await answer(`POST /api/responses/${token}`, { body })).status, 204);
  assert.deepEqual(await ownersOf('DiskFull'), ['a: Ann']);
  const { events } = await read(EventsSchema, 'GET /api/events?kind=alert.acknowledged');
  assert.deepEqual(
    events.map(({ title, actor }) => [title.text, actor]),
    [['Ann acknowledged DiskFull.', 'Ann']],
  );
  assert.deepEqual(await ownersOf('DiskFull', `at=${before}`), ['a: nobody'], 'the past stays as it was');

  const heard = messages().length;
  await post('DiskFull', 'b');
  await eventually('another alert of the group is news', async () => messages().length > heard);
  assert.deepEqual(await ownersOf('DiskFull'), ['a: Ann', 'b: nobody']);
});

test('the link of a message about an earlier firing does not acknowledge the next one', async () => {
  await post('Slow', 'a');
  const token = await linkIn('Slow');
  await post('Slow', 'a', { endsAt: new Date().toISOString() });
  await eventually('resolved', async () => (await ownersOf('Slow')).length === 0);
  await post('Slow', 'a');
  await eventually('fires again', async () => (await ownersOf('Slow')).length === 1);
  const { alerts } = await read(LinkedAlertsSchema, `GET /api/responses/${token}`);
  assert.deepEqual(alerts, []);
  await assertRejected([
    [
      `POST /api/responses/${token}`,
      404,
      'not-found',
      'none of these alerts fires',
      { body: { action: 'acknowledge', by: 'Ann' } },
    ],
  ]);
});

/** What the page of an alert says about each of its receivers. */
const explained = async (name: string, query = ''): Promise<Record<string, string>> => {
  const alert = (await alertsNow(query)).find(({ rule }) => rule === name);
  const path = `/api/alerts/${encodeURIComponent(alert?.id ?? '')}/notifications?${query}`;
  const { notifications } = await read(AlertNotificationsSchema, `GET ${path}`);
  return Object.fromEntries(
    notifications.map(({ receiver, texts }) => [
      receiver,
      texts.map(({ code }) => code.replace('notified.', '')).join(' '),
    ]),
  );
};

test('each receiver has a reason why it is notified or not', async () => {
  const body = { name: 'boss', url: `http://${pager.address}/boss`, escalateAfterMs: 600_000 };
  const { id } = await read(ReceiverSchema, 'POST /api/receivers', {
    body: { ...body, matchers: ['severity="page"'] },
  });
  await post('Full', 'a');
  await eventually('sent', async () => (await explained('Full')).pager === 'sent repeats');
  assert.equal((await explained('Full')).boss, 'mismatch.missing');
  assert.equal((await explained('Full')).spare, 'no-route');
  await answer(`PUT /api/receivers/${id}`, { body, version: 1 });
  assert.equal((await explained('Full')).boss, 'escalates');
  const alerts = (await alertsNow()).filter(({ rule }) => rule === 'Full').map((alert) => alert.id);
  const endsAt = new Date(Date.now() + 3_600_000).toISOString();
  const spare = 'no-route';
  for (const [until, reason] of [
    [endsAt, 'acknowledged.until'],
    [null, 'acknowledged'],
  ]) {
    await answer('POST /api/alerts/acknowledge', { body: { alerts, by: 'Ann', until } });
    assert.deepEqual(await explained('Full'), { pager: `sent ${reason}`, boss: reason, spare });
  }
  const silence = { matchers: ['alertname="Full"'], endsAt, createdBy: 'Bob' };
  await answer('POST /api/silences', { body: silence });
  assert.deepEqual(await explained('Full'), { pager: 'sent silenced', boss: 'silenced', spare });
  const now = new Date().toISOString();
  assert.deepEqual(await explained('Full', `at=${now}`), { pager: 'notification.sent' });
  await answer(`DELETE /api/receivers/${id}`, { version: 2 });
});

test('a message that a receiver rejects is explained by its error, not by the time of the next one', async () => {
  const gone = await serveWebhook(() => 404);
  const body = { name: 'gone', url: `http://${gone.address}/`, groupWaitMs: 0 };
  const { id } = await read(ReceiverSchema, 'POST /api/receivers', { body });
  await post('Lost', 'a');
  await eventually('rejected', async () => (await explained('Lost')).gone === 'failing');
  await answer(`DELETE /api/receivers/${id}`, { version: 1 });
  await gone.stop();
});

test('at a past time, messages about an earlier firing of the alert do not count', async () => {
  await post('Back', 'a');
  await eventually('sent', async () => (await explained('Back')).pager === 'sent repeats');
  const endsAt = new Date(Date.now() + 3_600_000).toISOString();
  await answer('POST /api/silences', {
    body: { matchers: ['alertname="Back"'], endsAt, createdBy: 'Bob' },
  });
  await post('Back', 'a', { endsAt: new Date().toISOString() });
  await post('Back', 'a');
  const past = `at=${new Date().toISOString()}`;
  assert.deepEqual(await ownersOf('Back', past), ['a: nobody'], 'it fires again');
  assert.deepEqual(await explained('Back', past), {});
});

test('a link can silence exactly the alerts of its message', async () => {
  await post('Loud', 'a');
  await post('Quiet', 'a');
  const token = await linkIn('Loud');
  const until = new Date(Date.now() + 3_600_000).toISOString();
  const body = { action: 'silence', by: 'Bob', until };
  assert.equal((await answer(`POST /api/responses/${token}`, { body })).status, 204);
  const { silences } = await read(SilencesSchema, 'GET /api/silences');
  assert.deepEqual(silences.map(({ matchers, createdBy, endsAt }) => [matchers, createdBy, endsAt]).at(-1), [
    ['alertname="Loud"', 'instance="a"'],
    'Bob',
    until,
  ]);
});

test('alerts are handed over, and an acknowledgement ends early if it is withdrawn', async () => {
  await post('Hot', 'a');
  const [hot] = await eventually('fires', async () => {
    const found = (await alertsNow()).filter(({ rule }) => rule === 'Hot');
    return found.length === 1 && found;
  });
  const until = new Date(Date.now() + 3_600_000).toISOString();
  for (const [by, owner] of [
    ['Ann', 'a: Ann'],
    ['Bob', 'a: Bob'],
    [null, 'a: nobody'],
  ] as const) {
    const body = { alerts: [hot?.id], by, until };
    assert.equal((await answer('POST /api/alerts/acknowledge', { body })).status, 204);
    assert.deepEqual(await ownersOf('Hot'), [owner]);
  }
  const body = { alerts: [hot?.id], by: null };
  await assertRejected([
    ['POST /api/alerts/acknowledge', 404, 'not-found', 'none of these alerts is acknowledged', { body }],
  ]);
});

test('receivers of a rotation take turns, and only the one on call is notified', async () => {
  const create = async (name: string): Promise<string> => {
    const draft = {
      name,
      url: `http://${pager.address}/${name}`,
      matchers: ['alertname="Night"'],
      groupWaitMs: 0,
    };
    return (await read(ReceiverSchema, 'POST /api/receivers', { body: draft })).id;
  };
  const [ann, ben] = [await create('ann'), await create('ben')];
  const draft = {
    name: 'nights',
    receivers: [ann, ben],
    starts: new Date().toISOString().slice(0, 16),
    every: 'week',
    timeZone: 'UTC',
  };
  const { id, shift } = await read(RotationSchema, 'POST /api/rotations', { body: draft });
  assert.deepEqual([shift?.receiver, shift?.next], ['ann', 'ben']);
  const to = (name: string): number => pager.received.filter(({ url }) => url === `/${name}`).length;
  await post('Night', 'a');
  await eventually('ann is notified', async () => to('ann') === 1);

  const span = { from: new Date(Date.now() - 1000), to: new Date(Date.now() + 3_600_000) };
  const body = { ...draft, overrides: [{ receiver: ben, ...span }] };
  const edited = await read(RotationSchema, `PUT /api/rotations/${id}`, { body, version: 1 });
  assert.deepEqual([edited.shift?.receiver, edited.shift?.until], ['ben', span.to.toISOString()]);
  await post('Night', 'b');
  await eventually('ben is notified of both', async () => to('ben') > 0);
  assert.equal(to('ann'), 1);
  assert.equal((await answer(`DELETE /api/rotations/${id}`, { version: 2 })).status, 204);
  await assertRejected([
    [
      'POST /api/rotations',
      400,
      'bad-request',
      'no receiver has the id "x"',
      { body: { ...draft, receivers: ['x'] } },
    ],
    ['POST /api/rotations', 400, 'bad-request', 'time zone', { body: { ...draft, timeZone: 'Mars' } }],
    ['POST /api/rotations', 400, 'bad-request', 'local time', { body: { ...draft, starts: 'monday' } }],
    [`PUT /api/rotations/${id}`, 404, 'not-found', 'no rotation has the id', { body: draft, version: 2 }],
  ]);
});

test('a forged link and alerts that are gone are rejected', async () => {
  const token = await linkIn('DiskFull');
  const [key = '', expiry = '', signature = ''] = token.split('.');
  const later = (Number.parseInt(expiry, 36) + 1).toString(36);
  const body = { action: 'acknowledge', by: 'Eve' };
  await assertRejected([
    [`GET /api/responses/${key}.${later}.${signature}`, 403, 'invalid-token', 'invalid or older than a day'],
    [`GET /api/responses/${key}`, 403, 'invalid-token', 'open the alert instead'],
    [`POST /api/responses/${token}x`, 403, 'invalid-token', 'invalid', { body }],
    [
      'POST /api/alerts/acknowledge',
      404,
      'not-found',
      'none of these alerts fires any more',
      { body: { alerts: ['gone'], by: 'Ann' } },
    ],
    [
      `POST /api/responses/${token}`,
      400,
      'bad-request',
      'a silence needs an end',
      { body: { ...body, action: 'silence' } },
    ],
  ]);
});
