import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { configOf, eventually, freshFolder, START, start } from '#lib/detection/service/testdata/monitor.ts';

import { silenceMatchers, silenceState } from '../silences/silence.ts';

const [MINUTE, HOUR] = [60_000, 3_600_000];
const AHEAD = START + 2 * HOUR;

test('after the clock was set back, a silence keeps what was left of it, and a planned one its times', async (t) => {
  const folder = freshFolder();
  const wrong = await start(folder, configOf(''), AHEAD);
  const add = (comment: string, startsAt: number, endsAt: number) =>
    wrong.alerting.alerts.silence({
      ...{ id: null, expected: null, actor: 'ops' },
      draft: { matchers: silenceMatchers(['node="a"']), startsAt, endsAt, createdBy: 'ops', comment },
    });
  await add('active', AHEAD, AHEAD + HOUR);
  await add('planned', AHEAD + 5 * HOUR, AHEAD + 6 * HOUR);
  await add('over', AHEAD, AHEAD + MINUTE);
  await wrong.stop();
  const right = await start(folder, configOf(''), START + 10 * MINUTE, -2 * HOUR);
  t.after(right.stop);
  const silences = right.alerting.alerts.silences().map(({ draft }) => draft);
  assert.deepEqual(
    Object.fromEntries(
      silences.map((each) => [each.comment, [silenceState(each, right.clock.now), each.endsAt]]),
    ),
    {
      active: ['active', START + HOUR],
      planned: ['pending', AHEAD + 6 * HOUR],
      over: ['expired', START + MINUTE],
    },
  );
});

test('after the clock was set back, repeats and escalations don’t wait for the former time', async (t) => {
  const receiver = await startReceiver();
  t.after(receiver.stop);
  const routes = [{ continue: true }, { receiver: 'boss', escalate_after: '1m' }];
  const route = { receiver: 'all', group_wait: '0s', group_interval: '10s', repeat_interval: '1m', routes };
  const receivers = ['all', 'boss'].map((name) => ({ name, webhook_configs: [{ url: receiver.url }] }));
  const [folder, config] = [freshFolder(), configOf(JSON.stringify({ notify: { route, receivers } }))];
  const heard = () => receiver.received.map(({ body }) => body.receiver).sort();
  const wrong = await start(folder, config, AHEAD);
  wrong.down('a', 1);
  await wrong.advance(10_000);
  await eventually('the first message', async () =>
    (await wrong.reader.groups()).some(({ lastDelivery }) => lastDelivery !== null),
  );
  await wrong.stop();
  const right = await start(folder, config, START, -2 * HOUR);
  t.after(right.stop);
  right.down('a', 1);
  await right.advance(80_000);
  await right.alerting.replica.idle();
  assert.deepEqual(heard(), ['all', 'all', 'boss']);
});

test('after the clock was set back, a watchdog doesn’t wait longer for its next ping', async (t) => {
  const [folder, config] = [
    freshFolder(),
    configOf('watchdogs: [{ name: job, period: 10m, token: 0123456789abcdef0123 }]'),
  ];
  const wrong = await start(folder, config, AHEAD);
  await eventually('its record', async () => (await wrong.reader.pings()).length > 0);
  await wrong.stop();
  const right = await start(folder, config, START, -2 * HOUR);
  t.after(right.stop);
  assert.equal(right.alerting.watchdogs.list()[0]?.record.dueAt, START + 10 * MINUTE);
});
