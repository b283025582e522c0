import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, mock, test } from 'node:test';

import { engine as idle, listOf } from '#lib/engine/testdata/engine.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { AlertStatus } from '#lib/events/projection.ts';
import type { Event, JsonObject } from '#lib/model/event.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import type { SilenceDraft } from '../silences/silence.ts';
import { readAlerts } from './alerts.ts';
import type { AlertDto, AlertsDto } from './schema.ts';

after(() => setEngine(idle));

const { at: AT } = await idle.detection.changesSince(0);
const MINUTE = 60_000;
// Times of another day would have their date.
mock.timers.enable({ apis: ['Date'], now: AT });

const status = (id: string, changes: Partial<AlertStatus> = {}): AlertStatus => ({
  id,
  ruleId: 'r',
  rule: 'NodeDown',
  state: 'firing',
  severity: 'critical',
  labels: { node: 'kv-1' },
  annotations: {},
  since: AT - 10 * MINUTE,
  firedAt: AT - 8 * MINUTE,
  value: 0,
  limit: null,
  forMs: 2 * MINUTE,
  expr: 'up == 0',
  ...changes,
});
const logged = (kind: 'alert.firing' | 'alert.resolved', minutes: number, alert: AlertStatus): Event => ({
  id: String(minutes),
  key: `k-${minutes}`,
  at: AT - minutes * MINUTE,
  kind,
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node: null,
  title: { code: 'alert.firing', params: {} },
  detail: { alert: JSON.parse(JSON.stringify(alert)) as JsonObject }, // plain data
});

interface Shown {
  readonly alerts: readonly AlertStatus[];
  readonly silences?: Readonly<Record<string, Partial<SilenceDraft>>>;
  readonly events?: readonly Event[];
}
const show = async (
  { alerts, silences = {}, events = [] }: Shown,
  query: Partial<Parameters<typeof readAlerts>[0]> = {},
): Promise<AlertsDto> => {
  const draft = { matchers: [], startsAt: AT - MINUTE, endsAt: AT + MINUTE, createdBy: 'ann', comment: '' };
  const kept = Object.entries(silences).map(([id, changes]) => ({
    ...{ id, version: 1, change: 'created', at: AT, actor: null },
    draft: { ...draft, ...changes },
  }));
  const folder = await mkdtemp(path.join(tmpdir(), 'alerts-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  await writer.appendEvents(
    events.toSorted((a, b) => a.at - b.at).map((each, i) => ({ ...each, key: `k${i}` })),
  );
  setEngine({
    ...idle,
    alerts: {
      ...idle.alerts,
      list: listOf(alerts),
      silences: async () => kept as never, // drafts with only the fields that are read
    },
    history: {
      ...idle.history,
      latest: async () => kept as never, // only silences are read
      readEvents: reader.readEvents,
      alertCounts: reader.alertCounts,
    },
  });
  const all = { state: null, cluster: null, incident: null, limit: 100, cursor: null, at: null };
  const answer = await readAlerts({ ...all, lang: 'en', ...query });
  await Promise.all([writer.close(), reader.close()]);
  await rm(folder, { recursive: true });
  return answer;
};
const explained = async (shown: Shown): Promise<string[]> =>
  (await show(shown)).alerts.map(({ explain }) => explain.text.replaceAll('\u00a0', ' '));
/** A time of this test as sentences write it. */
const clock = (minutesBefore: number): string =>
  new Date(AT - minutesBefore * MINUTE).toLocaleTimeString('en', { hourCycle: 'h23' });

test('each state of an alert is explained by what the user has to know about it', async () => {
  const since = `Its condition has been true since ${clock(10)}`;
  for (const [changes, sentence] of [
    [{}, `${since} (value: 0). Firing since ${clock(8)}.`],
    [
      { limit: '< 1', value: 0.5 },
      `Current value 0.5; threshold < 1. True since ${clock(10)}, firing since ${clock(8)}.`,
    ],
    [
      { state: 'pending', firedAt: null, forMs: 15 * MINUTE },
      `${since} (value: 0). The alert fires after 15 min, in 5 min.`,
    ],
    [
      { state: 'pending', firedAt: null, forMs: 9 * MINUTE },
      `${since} (value: 0). The alert fires after 9 min, in 0 ms.`,
    ],
    [
      { keptSince: AT - MINUTE },
      `Its condition stopped being true at ${clock(1)}. The alert keeps firing for a while (keep_firing_for) to avoid flapping.`,
    ],
  ] as const)
    assert.deepEqual(await explained({ alerts: [status('a', changes)] }), [sentence]);
});

test('of several silences, the one that ends last is named; without any, the alert that inhibits', async () => {
  const silences = {
    short: { endsAt: AT + MINUTE, createdBy: 'ann' },
    long: { endsAt: AT + 5 * MINUTE, createdBy: 'ben', comment: 'new disk' },
    other: { endsAt: AT + 9 * MINUTE, createdBy: 'eve' },
  };
  const silenced = status('a', { state: 'suppressed', silencedBy: ['long', 'gone', 'short'] });
  const { alerts } = await show({ alerts: [silenced], silences });
  assert.partialDeepStrictEqual(alerts, [
    { silencedBy: ['long', 'gone', 'short'], silencedUntil: new Date(AT + 5 * MINUTE).toISOString() },
  ]);
  assert.match(alerts[0]?.explain.text ?? '', new RegExp(`ben silenced it until ${clock(-5)}: new disk$`));

  const source = status('b', { rule: 'PowerLost' });
  const inhibited = status('c', { state: 'suppressed', inhibitedBy: 'b' });
  const [, explanation] = await explained({ alerts: [source, inhibited] });
  assert.match(explanation ?? '', /Nobody is notified while PowerLost fires\.$/);
});

const resolved = logged('alert.resolved', 3, status('r-1'));
const orderOf = ({ alerts }: AlertsDto): string => alerts.map(({ id }) => id).join(' ');

test('the most urgent alert comes first, then the newest', async () => {
  const alerts = [
    status('pending', { state: 'pending', firedAt: null }),
    status('info', { severity: 'info' }),
    status('old', { firedAt: AT - 9 * MINUTE }),
    status('silenced', { state: 'suppressed' }),
    status('warning', { severity: 'warning' }),
    status('new', { firedAt: AT - MINUTE }),
  ];
  const events = [resolved, logged('alert.resolved', 1, status('r-2', { severity: 'info' }))];
  const state: ('resolved' | 'pending' | 'firing' | 'suppressed')[] = [
    'resolved',
    'pending',
    'firing',
    'suppressed',
  ];
  const all = await show({ alerts, events }, { state });
  assert.equal(orderOf(all), 'new old warning info silenced pending r-1 r-2');
  assert.deepEqual(all.counts, { critical: 2, warning: 2, pending: 1, suppressed: 1, resolved: 2 });
  const first = await show({ alerts, events }, { state, limit: 3 });
  const second = await show({ alerts, events }, { state, limit: 5, cursor: Number(first.next) });
  assert.deepEqual(
    [orderOf(first), orderOf(second), second.next],
    ['new old warning', 'info silenced pending r-1 r-2', null],
  );
});

test('an alert that never fired has not resolved, and each time that one fired counts', async () => {
  const never = logged('alert.resolved', 2, status('never', { firedAt: null }));
  const again = [1, 20, 300].map((minutes) => logged('alert.firing', minutes, status('r-1')));
  const { alerts } = await show({ alerts: [], events: [resolved, never, ...again] }, { state: ['resolved'] });
  assert.partialDeepStrictEqual(alerts, [
    { id: 'r-1', resolvedAt: new Date(AT - 3 * MINUTE).toISOString(), fired24h: 3 },
  ]);
});

test('the alerts of a cluster are those that name it, or only one of its members', async () => {
  const alerts = [
    status('of the cluster', { labels: { cluster: 'x' } }),
    status('of a member', { labels: { node: 'x' } }),
    status('of another cluster', { labels: { node: 'x', cluster: 'y' } }),
    status('of another node', { labels: { node: 'y' } }),
    status('of an incident', { labels: { node: 'x' }, incident: '7' }),
  ];
  const found = async (query: Parameters<typeof show>[1]): Promise<string> =>
    orderOf(await show({ alerts }, query));
  assert.equal(await found({ cluster: 'x' }), 'of a member of an incident of the cluster');
  assert.equal(await found({ cluster: 'y' }), 'of another cluster');
  assert.equal(await found({ cluster: 'x', incident: '7' }), 'of an incident');
});

test('an alert of another program is explained without its expression and value, which only that program knows', async () => {
  const external = status('a', { generatorUrl: '', expr: undefined, value: null });
  const over = logged('alert.resolved', 3, external);
  for (const [lang, sentences] of [
    [
      'en',
      [
        `Sent by another program since ${clock(10)}.`,
        `Sent by another program from ${clock(10)} to ${clock(3)}.`,
      ],
    ],
    [
      'zh',
      [`其他程序自 ${clock(10)} 起发来此告警。`, `其他程序在 ${clock(10)} 至 ${clock(3)} 期间发来此告警。`],
    ],
  ] as const) {
    const { alerts } = await show(
      { alerts: [external], events: [over] },
      { lang, state: ['firing', 'resolved'] },
    );
    assert.deepEqual(
      alerts.map(({ explain }) => explain.text),
      sentences,
    );
  }
});

test('an alert of another program links to where that program shows its rule', async () => {
  const linkOf = async (generatorUrl?: string): Promise<Partial<AlertDto> | undefined> =>
    (await show({ alerts: [status('a', { generatorUrl })] })).alerts[0];
  assert.partialDeepStrictEqual(await linkOf(), { isExternal: false, generatorUrl: null });
  assert.partialDeepStrictEqual(await linkOf(''), { isExternal: true, generatorUrl: null });
  const url = 'http://prometheus.example/graph';
  assert.partialDeepStrictEqual(await linkOf(url), { isExternal: true, generatorUrl: url });
});

test('a filter with very many terms is rejected before it runs', async () => {
  await assert.rejects(show({ alerts: [] }, { q: 'a '.repeat(11) }), /more than 10 terms/);
});
