import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import type { Ms } from '#lib/model/time.ts';

import type { PostedAlert } from './external-alerts.ts';

const MINUTE: Ms = 60_000;

/** Starts Quorate, and sends it alerts as a Prometheus server does. */
const open = async (t: TestContext, folder = freshFolder(), at?: Ms) => {
  const monitor = await start(folder, configOf(''), at);
  const { clock, alerting } = monitor;
  let stopped: Promise<void> | null = null;
  const stop = (): Promise<void> => (stopped ??= monitor.stop());
  t.after(stop);
  /** A firing alert is over in four minutes, unless it is sent again before. */
  const alertOf = (name: string, more: Partial<PostedAlert> = {}): PostedAlert => ({
    labels: { alertname: name },
    annotations: {},
    startsAt: clock.now,
    endsAt: clock.now + 4 * MINUTE,
    generatorUrl: '',
    ...more,
  });
  const post = (...alerts: readonly PostedAlert[]): Promise<void> => alerting.alerts.post(alerts);
  /** The alerts that fire, after everything that was decided before is stored. */
  const firing = async (): Promise<string[]> => {
    await post();
    return monitor.states().toSorted();
  };
  return {
    ...monitor,
    stop,
    alertOf,
    post,
    firing,
    /** Lets time go by while Quorate runs. */
    wait: async (ms: Ms): Promise<void> => {
      for (let left = ms; left > 0; left -= 4000) {
        clock.now += Math.min(left, 4000) - 1;
        await monitor.advance(1);
      }
    },
    /** Lets time go by while Quorate is suspended, or too busy to do anything. */
    standStill: async (ms: Ms): Promise<void> => {
      clock.now += ms;
      await monitor.advance(1);
    },
    eventKinds: async (): Promise<string[]> =>
      (await monitor.reader.eventsAfter('0', 1000)).map(({ kind }) => kind),
  };
};

test('an alert does not end while Quorate stands still, but after that if nobody sends it again', async (t) => {
  const { alertOf, post, firing, standStill, wait } = await open(t);
  await post(alertOf('Sent'), alertOf('Forgotten'));
  await wait(MINUTE);
  await standStill(60 * MINUTE);
  assert.deepEqual(await firing(), ['Forgotten firing', 'Sent firing']);
  await wait(2 * MINUTE);
  await post(alertOf('Sent'));
  await wait(2 * MINUTE);
  assert.deepEqual(await firing(), ['Sent firing'], 'it had three minutes left');
  await wait(2.5 * MINUTE);
  assert.deepEqual(await firing(), []);
});

test('requests that waited while Quorate was busy do not end an alert that still fires', async (t) => {
  const { clock, alertOf, post, firing, standStill, eventKinds } = await open(t);
  await post(alertOf('Fires'));
  const late = [1, 2, 8].map((minute) => {
    const at = clock.now + minute * MINUTE;
    return alertOf('Fires', { endsAt: at + 4 * MINUTE });
  });
  await standStill(10 * MINUTE);
  for (const alert of late) await post(alert);
  assert.deepEqual(await firing(), ['Fires firing']);
  assert.deepEqual(await eventKinds(), ['alert.firing']);
  await post(alertOf('Fires', { endsAt: clock.now }));
  assert.deepEqual(await firing(), [], 'but one that says so now does');
});

test('an alert that ended while Quorate stood still ends when its program repeats that', async (t) => {
  const { clock, alertOf, post, firing, standStill, wait } = await open(t);
  await post(alertOf('Over'));
  const endsAt = clock.now + 5 * MINUTE;
  await standStill(60 * MINUTE);
  await wait(MINUTE); // Prometheus repeats it every minute, for a quarter of an hour
  await post(alertOf('Over', { startsAt: endsAt, endsAt }));
  assert.deepEqual(await firing(), []);
});

test('a clock that is set back does not prolong alerts', async (t) => {
  const { alertOf, post, firing, standStill, wait } = await open(t);
  await post(alertOf('Fires'));
  await standStill(-60 * MINUTE);
  assert.deepEqual(await firing(), ['Fires firing']);
  await wait(4.5 * MINUTE);
  assert.deepEqual(await firing(), []);
});

test('after a restart, a program has five minutes to send its alerts again', async (t) => {
  const folder = freshFolder();
  const first = await open(t, folder);
  const startsAt = first.clock.now - MINUTE;
  await first.post(first.alertOf('Fires', { startsAt }), first.alertOf('Forgotten'));
  await first.stop();
  const second = await open(t, folder, first.clock.now + 30 * MINUTE);
  await second.wait(4 * MINUTE);
  await second.post(second.alertOf('Fires'));
  assert.deepEqual(await second.firing(), ['Fires firing', 'Forgotten firing']);
  await second.wait(2 * MINUTE);
  assert.deepEqual(await second.firing(), ['Fires firing']);
  const [alert] = second.projection().alerts.values();
  assert.equal(alert?.since, startsAt, 'it is still the same alert');
});

test('of several entries for an alert in one request, the last one counts', async (t) => {
  const { clock, alertOf, post, firing, eventKinds } = await open(t);
  const over = { endsAt: clock.now };
  await post(alertOf('Short'), alertOf('Short', over), alertOf('Back', over), alertOf('Back'));
  assert.deepEqual(await firing(), ['Back firing']);
  await post(alertOf('Back', over), alertOf('Back'));
  assert.deepEqual(await eventKinds(), ['alert.firing']);
});

test('a repeated alert keeps its beginning, and shows its new annotations without another event', async (t) => {
  const { clock, listed, alertOf, post, wait, eventKinds } = await open(t);
  const startsAt = clock.now - 3 * MINUTE;
  const summaries = ['1 of 3 is down', '2 of 3 are down'];
  for (const summary of summaries) {
    await post(alertOf('Fires', { startsAt, annotations: { summary } }));
    const [shown] = await listed();
    assert.deepEqual([shown?.status.annotations, shown?.status.since], [{ summary }, startsAt]);
    await wait(MINUTE);
  }
  await post(alertOf('Early', { startsAt: clock.now + 60 * MINUTE, endsAt: clock.now + 64 * MINUTE }));
  const early = (await listed()).find(({ status }) => status.rule === 'Early');
  assert.equal(early?.status.since, clock.now, 'no alert starts in the future');
  assert.deepEqual(await eventKinds(), ['alert.firing', 'alert.firing']);
});

test('a request with too many alerts changes nothing; one that is too large doesn’t hold up the others', async (t) => {
  const { alertOf, post, firing } = await open(t);
  await post(alertOf('Known'));
  const many = Array.from({ length: 100_000 }, (_, i) => alertOf(`A${i}`));
  await assert.rejects(post(...many), { code: 'too-large', message: /more than 100000 alerts/ });
  await assert.rejects(
    post(alertOf('New'), alertOf('Long', { annotations: { text: 'x'.repeat(100_001) } })),
    {
      code: 'bad-request',
      message: 'an alert has more than 100000 characters; shorten them',
    },
  );
  assert.deepEqual(await firing(), ['Known firing', 'New firing']);
});

test('an alert that the store refuses does not fire, and fires when it is sent again', async (t) => {
  t.mock.method(console, 'error', () => undefined);
  const { alertOf, post, firing, store } = await open(t);
  store.refuses = () => true;
  await assert.rejects(post(alertOf('Fires')), { code: 'change-refused' });
  store.refuses = () => false;
  assert.deepEqual(await firing(), []);
  await post(alertOf('Fires'));
  await eventually('it fires', async () => (await firing()).length === 1);
});
