import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { serveWebhook } from '#lib/engine/testdata/servers.ts';
import type { Delivery } from '#lib/engine/testdata/servers.ts';
import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { createHistoryReads } from '#lib/events/service/history.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { silenceMatchers } from '../silence.ts';
import type { SilenceDraft } from '../silence.ts';

type Monitor = Awaited<ReturnType<typeof start>>;

const HOUR = 3_600_000;
const DAY = 24 * HOUR;

const startPager = async (t: TestContext) => {
  const pager = await serveWebhook();
  t.after(pager.stop);
  const config = configOf(`
global: { external_labels: { region: eu } }
notify:
  route: { receiver: pager, group_by: [alertname], group_wait: 0s, group_interval: 5s, repeat_interval: 1h }
  receivers: [{ name: pager, webhook_configs: [{ url: "http://${pager.address}/" }] }]
`);
  return { config, received: pager.received };
};

/** A message as the nodes of its alerts; `!` marks resolved ones. */
const nodesOf = ({ body }: Delivery): string =>
  (body as { alerts: { status: string; labels: { node: string } }[] }).alerts
    .map(({ status, labels }) => labels.node + (status === 'firing' ? '' : '!'))
    .join(' ');

const draftOf = ({ clock }: Monitor, text: string, forMs: number, changes: Partial<SilenceDraft> = {}) => ({
  matchers: silenceMatchers([text]),
  startsAt: clock.now,
  endsAt: clock.now + forMs,
  createdBy: 'ann',
  comment: 'moving the rack',
  ...changes,
});
const silence = (
  monitor: Monitor,
  ...draft: [text: string, forMs: number, changes?: Partial<SilenceDraft>]
) =>
  monitor.alerting.alerts.silence({
    id: null,
    draft: draftOf(monitor, ...draft),
    expected: null,
    actor: 'ann',
  });
const stored = async ({ reader }: Monitor) =>
  (await reader.latest('silences')).filter(({ change }) => change !== 'deleted');

test('a silenced alert is suppressed and names its silence; its receiver hears of it when the silence ends', async (t) => {
  const { config, received } = await startPager(t);
  const monitor = await start(freshFolder(), config);
  const id = await silence(monitor, 'node="kv-1"', 60_000);
  monitor.down('kv-1', 1);
  monitor.down('kv-2', 1);
  await monitor.advance(5000);
  await eventually('both are active', () => monitor.states().length === 2);
  await eventually('one is notified', () => received.length === 1);
  assert.deepEqual(received.map(nodesOf), ['kv-2']);
  const listed = await monitor.listed();
  assert.deepEqual(
    listed.map(({ status }) => [status.labels.node, status.state, status.silencedBy]).toSorted(),
    [
      ['kv-1', 'suppressed', [id]],
      ['kv-2', 'firing', undefined],
    ],
  );
  const silenced = listed.find(({ status }) => status.labels.node === 'kv-1');
  assert.equal(silenced?.notification, null, 'no message about it is waiting');

  monitor.down('kv-1', 1);
  monitor.down('kv-2', 1);
  await monitor.advance(60_000);
  await eventually('the silence is over', () =>
    monitor.states().every((state) => state === 'NodeDown firing'),
  );
  await eventually('the other is notified', () => received.length === 2);
  assert.equal(received.map(nodesOf)[1], 'kv-1 kv-2');
  const kinds = (await monitor.reader.eventsAfter('0', 100)).map(({ kind }) => kind);
  for (const kind of ['silence.changed', 'alert.suppressed', 'alert.unsuppressed'])
    assert.equal(kinds.filter((each) => each === kind).length, 1, kind);
  await monitor.stop();
});

test('silences match the external labels, which Prometheus would add for Alertmanager', async (t) => {
  const { config } = await startPager(t);
  const monitor = await start(freshFolder(), config);
  monitor.down('kv-1', 1);
  await monitor.advance(5000);
  await eventually('fires', () => monitor.states().includes('NodeDown firing'));
  assert.deepEqual(
    ['region="eu"', 'region="us"'].map(
      (text) => monitor.alerting.alerts.selected(silenceMatchers([text])).length,
    ),
    [1, 0],
  );
  await silence(monitor, 'region="eu"', HOUR);
  assert.deepEqual(monitor.states(), ['NodeDown suppressed'], 'in effect when the request returns');
  await monitor.stop();
});

test('silences and suppressed alerts survive a restart, and the past shows those of its time', async (t) => {
  const { config, received } = await startPager(t);
  const folder = freshFolder();
  const first = await start(folder, config);
  first.down('kv-1', 1);
  const id = await silence(first, 'node="kv-1"', HOUR);
  await first.advance(5000);
  await eventually('suppressed', () => first.states().includes('NodeDown suppressed'));
  const during = first.clock.now;
  await first.stop();

  const second = await start(folder, config, during + 1000);
  second.down('kv-1', 1);
  await second.advance(10_000);
  assert.deepEqual(second.states(), ['NodeDown suppressed']);
  assert.equal(received.length, 0);
  await second.alerting.alerts.expire({ id, expected: 1, actor: 'bob' });
  assert.deepEqual(second.states(), ['NodeDown firing']);
  await second.advance(5000);
  await eventually('notified', () => received.length === 1);

  const past = await createHistoryReads(second.reader).projectionAt(during);
  assert.deepEqual(
    past.alerts?.map(({ state, silencedBy }) => [state, silencedBy]),
    [['suppressed', [id]]],
  );
  const [then] = await second.reader.latest('silences', during);
  const [now] = await stored(second);
  assert.deepEqual([then?.draft.endsAt, then?.actor], [during - 5000 + HOUR, 'ann']);
  assert.ok((now?.draft.endsAt ?? Infinity) <= second.clock.now);
  await second.stop();
});

test('an edit of the matchers ends the silence and creates another; a later end changes it in place', async (t) => {
  const { config } = await startPager(t);
  const monitor = await start(freshFolder(), config);
  const { alerts } = monitor.alerting;
  const id = await silence(monitor, 'node="a"', HOUR);
  const edit = { id, actor: 'bob' };
  const before = draftOf(monitor, 'node="a"', HOUR);
  await monitor.advance(2000);
  const longer = { ...before, endsAt: before.endsAt + HOUR };
  assert.equal(await alerts.silence({ ...edit, draft: longer, expected: 1 }), id);
  await assert.rejects(alerts.silence({ ...edit, draft: longer, expected: 1 }), { code: 'version-mismatch' });
  const other = await alerts.silence({
    ...edit,
    draft: { ...longer, matchers: silenceMatchers(['node="b"']) },
    expected: 2,
  });
  assert.notEqual(other, id);
  const now = monitor.clock.now;
  assert.deepEqual(
    (await stored(monitor))
      .map(({ draft }) => [draft.matchers[0]?.value, draft.startsAt - now, draft.endsAt - now])
      .toSorted(),
    [
      ['a', -2000, 0],
      ['b', 0, 2 * HOUR - 2000],
    ].map(([value, ...span]) => [value, ...span]),
  );
  const wrong: readonly [string, Partial<SilenceDraft>, string | null][] = [
    ['start time must be before end time', { endsAt: now, startsAt: now }, null],
    ["end time can't be in the past", { endsAt: now - 1, startsAt: now - 2 }, null],
    ['no silence has the id "x"', {}, 'x'],
  ];
  for (const [text, changes, of] of wrong)
    await assert.rejects(
      alerts.silence({ ...edit, id: of, draft: { ...before, ...changes }, expected: null }),
      {
        message: text,
      },
    );
  await monitor.stop();
});

test('an expired silence is listed for five days, then removed from the disk with the events of its time', async (t) => {
  const { config } = await startPager(t);
  const folder = freshFolder();
  const monitor = await start(folder, config);
  await silence(monitor, 'node="a"', HOUR);
  monitor.clock.now += HOUR + 5 * DAY - 2000;
  await monitor.advance(1000);
  assert.equal((await stored(monitor)).length, 1);
  await monitor.advance(2000);
  await eventually('it is gone', async () => (await stored(monitor)).length === 0);
  const { now } = monitor.clock;
  await monitor.stop();
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  assert.equal((await reader.latest('silences')).length, 1, 'the past still shows it');
  await writer.retain(now + 1);
  assert.equal((await reader.latest('silences')).length, 0);
  await Promise.all([writer.close(), reader.close()]);
});
