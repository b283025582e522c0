import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import type { PostedAlert } from '#lib/alerting/service/external-alerts.ts';
import type { RoutedAlerts } from '#lib/alerting/service/services.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { answer } from '#lib/engine/testdata/quorate.ts';
import { setEngine } from '#lib/engine/handle.ts';

/** The requests and responses of Alertmanager's API (`api/v2/openapi.yaml` in its repository), field by field. */

const AT = Date.parse('2026-01-31T12:00:00Z');
type Routed = RoutedAlerts['alerts'][number];
const alert = (name: string, changes: Partial<Routed> = {}): Routed => ({
  id: name,
  labels: { alertname: name },
  annotations: {},
  startsAt: AT,
  endsAt: null,
  changedAt: AT,
  generatorUrl: '',
  silencedBy: [],
  inhibitedBy: null,
  lease: null,
  groups: [{ receiver: 'team', labels: { alertname: name } }],
  ...changes,
});

let posted: readonly PostedAlert[] = [];
const serve = (alerts: readonly Routed[]): void =>
  setEngine({
    ...engine,
    alerts: {
      ...engine.alerts,
      routed: async () => ({ alerts, receivers: ['nobody', 'team'], config: 'route: {}\n' }),
      post: async (sent) => {
        posted = sent;
      },
    },
  });
after(() => setEngine(engine));

test('an alert has every field that Alertmanager documents, with its fingerprint', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: AT + 60_000 });
  serve([
    alert('Power', { labels: { alertname: 'Power', dc: 'a' } }),
    alert('Dark', {
      labels: { alertname: 'Dark', dc: 'a' },
      annotations: { summary: 'The light is off' },
      generatorUrl: 'http://monitor.example/rules/dark',
      silencedBy: ['s-1'],
      inhibitedBy: 'Power',
      groups: [
        { receiver: 'team', labels: {} },
        { receiver: 'pager', labels: {} },
      ],
    }),
  ]);
  const { body } = await answer('GET /api/v2/alerts?active=false');
  assert.deepEqual(body, [
    {
      labels: { alertname: 'Dark', dc: 'a' },
      annotations: { summary: 'The light is off' },
      generatorURL: 'http://monitor.example/rules/dark',
      receivers: [{ name: 'team' }, { name: 'pager' }],
      fingerprint: 'e7bb1ebb70e2bcde', // as Alertmanager 0.25 computes it
      startsAt: '2026-01-31T12:00:00.000Z',
      updatedAt: '2026-01-31T12:00:00.000Z',
      endsAt: '2026-01-31T12:06:00.000Z',
      status: { state: 'suppressed', silencedBy: ['s-1'], inhibitedBy: ['970340f8667bbf61'], mutedBy: [] },
    },
  ]);
});

test('an alert whose inhibitor has just resolved is still listed as inhibited', async () => {
  serve([alert('Dark', { inhibitedBy: 'gone' })]);
  const stateIn = async (query: string): Promise<unknown> =>
    (await answer(`GET /api/v2/alerts?${query}`)).body;
  assert.deepEqual(await stateIn('inhibited=false'), []);
  assert.partialDeepStrictEqual(await stateIn(''), [{ status: { state: 'suppressed', inhibitedBy: [] } }]);
  assert.partialDeepStrictEqual(await stateIn('active=false'), [{ labels: { alertname: 'Dark' } }]);
});

test('alerts of the same group stand together, whichever route led there', async () => {
  const labels = { dc: 'a', job: 'disk' };
  const places = [
    { receiver: 'team', labels },
    { receiver: 'pager', labels: {} },
  ];
  serve([
    alert('B', { groups: places }),
    alert('A', { groups: [{ receiver: 'team', labels: { job: 'disk', dc: 'a' } }] }),
  ]);
  const { body } = await answer('GET /api/v2/alerts/groups');
  assert.partialDeepStrictEqual(body, [
    { labels: {}, receiver: { name: 'pager' }, alerts: [{ labels: { alertname: 'B' } }] },
    {
      labels,
      receiver: { name: 'team' },
      alerts: [{ labels: { alertname: 'A' } }, { labels: { alertname: 'B' } }],
    },
  ]);
});

test('alerts are taken as Prometheus sends them: times of Go, empty labels, unknown fields', async () => {
  serve([]);
  const body = [
    {
      labels: { alertname: 'Backup', empty: '' },
      annotations: { summary: '', text: 'It failed' },
      startsAt: '2026-01-31T13:00:00.123456789+01:00',
      endsAt: '0001-01-01T00:00:00Z',
      generatorURL: 'http://prometheus.example/graph',
      fingerprint: 'x',
    },
    { labels: { alertname: 'Bare' } },
    { labels: { alertname: 'Odd' }, generatorURL: 'javascript:alert(1)' },
    { labels: { alertname: 'Odder' }, generatorURL: 'http://[/' },
  ];
  const none = { annotations: {}, startsAt: null, endsAt: null, generatorUrl: '' };
  assert.deepEqual(await answer('POST /api/v2/alerts', { body }), { status: 200, body: null });
  assert.deepEqual(posted, [
    {
      labels: { alertname: 'Backup' },
      annotations: { summary: '', text: 'It failed' },
      startsAt: AT + 123,
      endsAt: null,
      generatorUrl: 'http://prometheus.example/graph',
    },
    { labels: { alertname: 'Bare' }, ...none },
    { labels: { alertname: 'Odd' }, ...none },
    { labels: { alertname: 'Odder' }, ...none },
  ]);
});

test('a request that can’t be read is refused with a text that names the field', async () => {
  serve([]);
  posted = [];
  const silence = { startsAt: '2026-01-31T12:00:00Z', endsAt: '2026-01-31T13:00:00Z', createdBy: 'ann' };
  const matchers = [{ name: 'dc', value: 'a', isRegex: false }];
  for (const [line, body, says] of [
    ['POST /api/v2/alerts', [{ labels: { a: 'b' }, startsAt: 'soon' }], /^0\.startsAt: /],
    ['POST /api/v2/alerts', [{ labels: { a: 'b' }, endsAt: '2026-02-30T00:00:00Z' }], /^0\.endsAt: /],
    ['POST /api/v2/alerts', [{ labels: { a: 1 } }], /^0\.labels\.a: /],
    ['POST /api/v2/alerts', [{}], /^0\.labels: /],
    ['POST /api/v2/alerts', {}, /^body: /],
    ['POST /api/v2/silences', { ...silence, matchers }, /^comment: /],
    ['POST /api/v2/silences', { ...silence, comment: '', matchers: [] }, /^matchers: /],
    ['POST /api/v2/silences', { ...silence, comment: '', matchers, endsAt: 'never' }, /^endsAt: /],
  ] as const) {
    const refused = await answer(line, { body });
    assert.equal(refused.status, 400);
    assert.match(String(refused.body), says);
  }
  assert.deepEqual(posted, []);
  assert.equal((await answer('GET /api/v2/silence/nobody')).status, 404);
});
