import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createDispatcher } from './dispatch.ts';
import { pagingOf } from './pages.ts';
import type { Integration, Route } from './route.ts';

const PAGER: Integration = {
  kind: 'pagerduty',
  settings: {},
  sendResolved: true,
  maxAlerts: 0,
  authorization: null,
  timeoutMs: 1000,
};
const ROUTE: Route = {
  receiver: 'ops',
  matchers: [],
  groupBy: [],
  groupWaitMs: 10,
  groupIntervalMs: 100,
  repeatIntervalMs: 1000,
  continue: false,
  routes: [],
};

/** A route without incidents. Each step changes built-in critical alerts, written as `NAME CLUSTER`, and returns the pages of its message. */
const start = () => {
  const receivers = new Map([['ops', { id: 'ops', name: 'ops', integrations: [PAGER] }]]);
  const dispatcher = createDispatcher([ROUTE], receivers, [], [], 0);
  let now = 0;
  return (changed: { fire?: string; end?: string; afterMs?: number; isLost?: true }) => {
    const id = changed.fire ?? changed.end;
    const [alertname = '', cluster = 'kv'] = id?.split(' ') ?? [];
    const labels = { alertname, cluster, severity: 'critical' };
    const times = { startsAt: now, changedAt: now + 1, endsAt: changed.end === undefined ? null : now };
    if (id !== undefined)
      dispatcher.update({ id, labels, annotations: {}, generatorUrl: '', isBuiltin: true, ...times }, now);
    now += changed.afterMs ?? 100;
    const [message] = dispatcher.flush(now).notifications;
    assert.ok(message);
    dispatcher.settled(message.group.id, message.key, changed.isLost === undefined);
    return pagingOf(message.group.pages ?? []);
  };
};

test('the signs of an outage and its repeats stay on its page, but a split or another cluster gets a new one', () => {
  const step = start();
  assert.equal(step({ fire: 'NodeDown' }).key, undefined);
  const lost = step({ fire: 'QuorumLost' });
  assert.ok(lost.key);
  for (const change of [
    { fire: 'NoLeader' },
    { fire: 'WritesFailing' },
    { afterMs: 1000 },
    { end: 'QuorumLost' },
  ])
    assert.deepEqual(step(change), lost);
  const keys = [lost.key, step({ fire: 'ClusterSplit' }).key, step({ fire: 'QuorumLost other' }).key];
  assert.equal(new Set(keys).size, 3);
});

test('a lost quorum gets a page after some writes have failed', () => {
  const step = start();
  step({ fire: 'WritesFailing' });
  assert.ok(step({ fire: 'QuorumLost' }).key);
});

test('a message that was given up opens and closes the same page again', () => {
  const step = start();
  step({ fire: 'NodeDown' });
  const { key } = step({ fire: 'QuorumLost', isLost: true });
  assert.equal(step({}).key, key);
  assert.deepEqual(step({ end: 'QuorumLost', isLost: true }).closes, [key]);
  const again = step({ fire: 'QuorumLost', afterMs: 1000 });
  assert.deepEqual(again.closes, [key]);
  assert.ok(again.key !== undefined && again.key !== key);
  assert.deepEqual(step({ afterMs: 1000 }), { key: again.key, closes: [] });
});
