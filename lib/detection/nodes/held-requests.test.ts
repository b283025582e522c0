import assert from 'node:assert/strict';
import { test } from 'node:test';

import { heartbeatTargets, nodeDetail } from '../snapshots.ts';
import { answered, BUSY, checked, held, playCluster } from '../testdata/cluster.ts';
import { ERROR, REFUSED } from '../testdata/job.ts';

const UNTRUSTED = { outcome: 'tls', error: 'self-signed certificate' } as const;
const BANNING = held('ban', UNTRUSTED);
const NO_LOGIN = held('login', checked({ outcome: 'ok', did: 'connect', error: 'wrong password' }));
const peersHear = (isHeard: boolean) =>
  answered(`etcd_network_active_peers{Remote="3"} ${Number(isHeard)}\n`);
const startedAt = (seconds: number) => answered(`process_start_time_seconds ${seconds}\n`);

test('a held request is shown with its reason and times, until it is sent or leaves the plan', () => {
  const { run, state, now, configure } = playCluster();
  const shown = () => nodeDetail(state, 'n3', now())?.heldRequests;
  run(10);
  run(10, { 'n3/metrics': held('refused', ERROR) });
  const wait = { reason: 'refused', since: 10_000, until: 45_000 };
  assert.deepEqual(shown(), [{ request: '/metrics', ...wait }]);
  assert.deepEqual(
    heartbeatTargets(state).flatMap((each) => each.held ?? []),
    [wait],
  );
  run(5, { metrics: ERROR, client: BUSY });
  assert.deepEqual(
    shown()?.map(({ request }) => request),
    ['client'],
  );
  configure({ read_check: false });
  assert.deepEqual(shown(), []);
});

test('a member gets one handshake when its peers lose it, and one when they have it back', () => {
  const { run, released } = playCluster();
  run(10);
  for (const [count, isHeard] of [true, false, true].entries()) {
    run(20, { n3: BANNING, metrics: peersHear(isHeard) });
    assert.deepEqual(released, Array(count).fill('kv/n3/status'));
  }
});

test('a restart ends the waits of a member once, but not those for a turn', () => {
  const { run, released } = playCluster();
  const waiting = { 'n3/client': NO_LOGIN, 'n3/health': BUSY };
  for (const seconds of [100, 200]) run(20, { ...waiting, 'n3/metrics': startedAt(seconds) });
  assert.deepEqual(released.splice(0), ['kv/n3/client']);
  run(20, { ...waiting, n3: REFUSED });
  run(20, waiting);
  assert.deepEqual(released, ['kv/n3/client'], 'it was down, and doesn’t tell when it started');
});

test('a member that flaps gets ever fewer tries, until its requests have worked again', () => {
  const { run, released } = playCluster();
  run(10);
  for (let i = 0; i < 60; i += 1) {
    run(5, { n3: BANNING, metrics: peersHear(i % 2 === 0) });
    run(5, { n3: UNTRUSTED, metrics: peersHear(i % 2 === 0) });
  }
  assert.equal(released.splice(0).length, 4 + 3);
  run(60, { metrics: peersHear(true) });
  run(10, { n3: BANNING, metrics: peersHear(false) });
  assert.equal(released.length, 1);
});
