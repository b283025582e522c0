import assert from 'node:assert/strict';
import { test } from 'node:test';

import { configOf, eventually, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';

const CONFIG = configOf(`
global: { external_labels: { region: eu } }
notify:
  route: { receiver: ops, group_by: [alertname], routes: [{ receiver: db, matchers: ['region="eu"', 'node=~"kv-.*"'] }] }
  receivers: [{ name: ops }, { name: db }]
`);

test('the places of alerts are returned again only when an alert changed, or after a restart', async () => {
  const folder = freshFolder();
  const first = await start(folder, CONFIG);
  const placesSince = (version: number, monitor = first) =>
    monitor.alerting.alerts.places(version, monitor.clock.now);
  const empty = await placesSince(0);
  assert.deepEqual(empty?.places, []);
  assert.equal(await placesSince(empty.version), null);
  first.down('kv-1', 1);
  await first.advance(5000);
  await eventually('it fires', () => first.states().includes('NodeDown firing'));
  const firing = await placesSince(empty.version);
  assert.deepEqual(firing?.places, [
    { state: 'firing', severity: 'critical', clusters: [], machines: ['kv-1'], service: null, isNews: false },
  ]);
  assert.equal(await placesSince(firing.version), null);
  await first.stop();

  const second = await start(folder, CONFIG, first.clock.now + 1);
  const after = await placesSince(firing.version, second);
  assert.deepEqual(after?.places, firing.places, 'a new process can’t know what a client has');
  await second.stop();
});

test('clients of Alertmanager see firing alerts with external labels, in the groups of their receivers', async () => {
  const monitor = await start(freshFolder(), CONFIG);
  const { alerts } = monitor.alerting;
  assert.deepEqual((await alerts.routed()).alerts, []);
  monitor.down('kv-1', 1);
  await monitor.advance(5000);
  await eventually('it fires', () => monitor.states().includes('NodeDown firing'));
  await alerts.post([
    { labels: { alertname: 'Backup' }, annotations: {}, startsAt: null, endsAt: null, generatorUrl: '' },
  ]);
  const { receivers, alerts: shown } = await alerts.routed();
  assert.deepEqual(receivers, ['ops', 'db']);
  assert.deepEqual(
    shown.map(({ labels, groups }) => [labels.alertname, labels.region, groups]),
    [
      ['NodeDown', 'eu', [{ receiver: 'db', labels: { alertname: 'NodeDown' } }]],
      // Other programs add their own external labels.
      ['Backup', undefined, [{ receiver: 'ops', labels: { alertname: 'Backup' } }]],
    ],
  );
  await monitor.stop();
});
