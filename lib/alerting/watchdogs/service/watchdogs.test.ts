import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';

const TOKEN = '0123456789abcdef';
const config = configOf(`watchdogs: [{ name: backup, token: ${TOKEN}, period: 1m, grace: 20s }]\n`);

type Monitor = Awaited<ReturnType<typeof start>>;
const stateIn = ({ alerting }: Monitor) => alerting.watchdogs.list()[0]?.state;
const untilAlerts = (monitor: Monitor, alerts: readonly string[]): Promise<void> =>
  eventually(`the alerts are [${alerts.join()}]`, async () => {
    await monitor.advance(500);
    return monitor.states().join() === alerts.join();
  });

test('a missed ping fires an alert that survives a restart, and the next ping resolves it', async () => {
  const folder = freshFolder();
  const first = await start(folder, config);
  await first.alerting.watchdogs.ping(TOKEN, 'success');
  await first.advance(75_000);
  assert.deepEqual([stateIn(first), first.states()], ['late', []]);
  await untilAlerts(first, ['WatchdogMissed firing']);
  await first.advance(10_000);
  await first.stop();

  const second = await start(folder, config, first.clock.now + 600_000, 600_000);
  await second.advance(10_000);
  assert.deepEqual([stateIn(second), second.states()], ['missed', ['WatchdogMissed firing']]);
  await second.alerting.watchdogs.ping(TOKEN, 'success');
  await untilAlerts(second, []);
  await second.stop();
});

test('a ping that was due while Quorate was stopped, suspended or cut off isn’t missed', async () => {
  const folder = freshFolder();
  const first = await start(folder, config);
  await first.alerting.watchdogs.ping(TOKEN, 'success');
  await first.stop();

  const monitor = await start(folder, config, first.clock.now + 600_000, 600_000);
  const assertUnknown = async (): Promise<void> => {
    await monitor.advance(15_000);
    assert.deepEqual([stateIn(monitor), monitor.states()], ['unknown', []]);
    await monitor.alerting.watchdogs.ping(TOKEN, 'success');
  };
  await assertUnknown();
  monitor.clock.now += 600_000;
  await assertUnknown();
  monitor.network.isUp = false;
  await monitor.advance(90_000);
  assert.equal(stateIn(monitor), 'unknown');
  monitor.network.isUp = true;
  await assertUnknown();
  await monitor.stop();
});

test('mistakes in the configuration are named', () => {
  for (const [entries, says] of [
    [`{ name: a, token: ${TOKEN} }`, /give either period or cron/],
    ['{ name: a, token: short, period: 1m }', /16 to 200/],
    [`{ name: a, token: ${TOKEN}, cron: daily }`, /isn’t a cron expression/],
    [`{ name: a, token: ${TOKEN}, period: 1m, labels: { state: x } }`, /"state" is invalid or reserved/],
    [
      `{ name: a, token: ${TOKEN}, period: 1m }, { name: b, token: ${TOKEN}, period: 1m }`,
      /token of another/,
    ],
  ] as const) {
    const loaded = loadConfig(`watchdogs: [${entries}]\n`, null);
    assert.match(loaded.ok ? '' : loaded.problems.map(({ message }) => message).join(), says);
  }
});
