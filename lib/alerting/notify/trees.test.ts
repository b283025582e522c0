import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { RoutedAlert } from './routed-alert.ts';
import type { Receiver, Route } from './route.ts';
import { createTreeDispatchers } from './trees.ts';

const treeOf = (receiver: string, groupWaitMs = 0): Route => ({
  receiver,
  matchers: [],
  groupBy: [],
  groupWaitMs,
  groupIntervalMs: 10_000,
  repeatIntervalMs: 3_600_000,
  continue: false,
  routes: [],
});
const receiversOf = (...ids: string[]): ReadonlyMap<string, Receiver> =>
  new Map(
    ids.map((id) => [
      id,
      {
        id,
        name: id,
        integrations: [
          {
            kind: 'webhook',
            settings: { url: `http://${id}/` },
            sendResolved: true,
            maxAlerts: 0,
            authorization: null,
            timeoutMs: 1000,
          },
        ],
      },
    ]),
  );
const ALERT: RoutedAlert = {
  id: 'a',
  labels: { alertname: 'a' },
  annotations: {},
  startsAt: 0,
  endsAt: null,
  changedAt: 0,
  generatorUrl: '',
};

test('an edited receiver routes the alerts again only through its own tree', () => {
  let reads = 0;
  const alerts = (): RoutedAlert[] => {
    reads += 1;
    return [ALERT];
  };
  const receivers = receiversOf('ops', 'dev');
  const first = createTreeDispatchers(
    { routes: [treeOf('ops'), treeOf('dev')], receivers },
    [],
    alerts,
    0,
    null,
  );
  const sent = first.flush(0);
  assert.deepEqual(sent.notifications.map(({ group }) => group.receiver).sort(), ['dev', 'ops']);
  assert.equal(reads, 1);

  const routes = [treeOf('ops'), treeOf('dev', 5000)];
  const second = createTreeDispatchers({ routes, receivers }, sent.remembered, alerts, 1000, first);
  assert.equal(reads, 2);
  const [ops, dev] = [...second.trees.values()];
  assert.equal(ops, [...first.trees.values()][0]);
  assert.notEqual(dev, [...first.trees.values()][1]);
  assert.equal(second.flush(1000).notifications.length, 0); // both have reported the alert

  const same = createTreeDispatchers({ routes, receivers }, sent.remembered, alerts, 2000, second);
  assert.equal(reads, 2);
  assert.deepEqual([...same.trees.values()], [ops, dev]);
});

test('the groups of a deleted receiver are forgotten, those of the others are kept', () => {
  const both = { routes: [treeOf('ops'), treeOf('dev')], receivers: receiversOf('ops', 'dev') };
  const first = createTreeDispatchers(both, [], () => [ALERT], 0, null);
  const { remembered } = first.flush(0);
  const gone = remembered.find(({ receiver }) => receiver === 'dev');
  const second = createTreeDispatchers(
    { routes: [treeOf('ops')], receivers: receiversOf('ops') },
    remembered,
    () => [ALERT],
    1000,
    first,
  );
  assert.equal(second.isDue(1000), true);
  assert.deepEqual(second.flush(1000), { notifications: [], remembered: [], forgotten: [gone?.id] });
  assert.equal(second.isDue(1000), false);
  assert.equal(second.holds('a'), true);
});
