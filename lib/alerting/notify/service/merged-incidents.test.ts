import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { listAlerts } from '#lib/alerting/listing.ts';
import { ALL_ACTIVE } from '#lib/alerting/testdata/all-active.ts';
import { eventually, freshFolder, START } from '#lib/detection/service/testdata/monitor.ts';

import { startIncidentMonitor } from '../testdata/incident-monitor.ts';

test('the alerts of merged incidents are sent in one message, and listed together even if they have resolved', async (t) => {
  const receiver = await startReceiver();
  t.after(receiver.stop);
  const notify = {
    route: { receiver: 'ops', group_by_incident: true, group_by: ['node'], group_wait: '5s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
  };
  const monitor = await startIncidentMonitor(notify, freshFolder(), START, ['a', 'b', 'c']);
  t.after(monitor.stop);
  for (const [i, node] of ['a', 'b', 'c'].entries()) {
    await monitor.openIncident(String(i + 1));
    await monitor.fire(node);
  }
  await monitor.advance(1000);
  const before = [...monitor.projection().alerts.values()];
  assert.deepEqual(
    before.map(({ incident }) => incident),
    ['1', '2', '3'],
  );
  await monitor.mergeIncident('3', '2');
  await monitor.mergeIncident('2', '1');
  await monitor.advance(5000);
  await eventually('a message', () => receiver.received.length > 0);
  assert.deepEqual(
    receiver.received.map(({ body }) => `${body.groupLabels.incident}: ${body.alerts.length}`),
    ['1: 3'],
  );

  const resolved = before.map((status) => ({ status, resolvedAt: START }));
  for (const incident of ['1', '3']) {
    const { alerts } = listAlerts(monitor.projection(), resolved, {
      ...ALL_ACTIVE,
      states: ['resolved'],
      incident,
    });
    assert.deepEqual(
      alerts.map(({ status }) => status.incident),
      ['1', '1', '1'],
    );
  }
});
