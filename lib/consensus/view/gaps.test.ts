import assert from 'node:assert/strict';
import { test } from 'node:test';

import { heartbeatTargets } from '#lib/detection/snapshots.ts';
import { BUSY, checked, HANGS, held, NOT_FOUND, playCluster } from '#lib/detection/testdata/cluster.ts';
import { ERROR, REFUSED } from '#lib/detection/testdata/job.ts';
import { missingReadings } from '#lib/maintenance/missing-readings.ts';
import { etcd } from '#lib/systems/etcd/etcd.ts';

import { createBlindSpots } from './blind-spots.ts';
import { createGaps } from './gaps.ts';

const LIMITED = checked({ outcome: 'ok', did: 'connect', error: 'it answered 429' });
const WRONG_PASSWORD = checked({ outcome: 'ok', did: 'connect', error: 'no', isLoginRefused: true });
const LOGIN = { basic_auth: { username: 'a', password: 'b' } };

const working = (settings = {}) => {
  const cluster = playCluster(settings);
  assert.equal(cluster.run(20), 'healthy');
  return cluster;
};

test('a request that has worked and then fails or isn’t sent for a minute is named, until it works again', () => {
  for (const [endpoint, result, request, error] of [
    ['metrics', ERROR, '/metrics', /500/],
    ['metrics', held('refused', NOT_FOUND), '/metrics', /404/],
    ['metrics', BUSY, '/metrics', /not sent/],
    ['client', held('refused', LIMITED), 'client', /429/],
    ['client', BUSY, 'client', /not sent/],
    ['write', BUSY, 'write', /not sent/],
  ] as const) {
    const { run, status } = working({ write_check: {} });
    const fault = { [`n1/${endpoint}`]: result };
    assert.equal(run(45, fault), 'healthy');
    assert.equal(run(15, fault), 'healthy, partly-unread n1');
    assert.equal(status().why?.params.request, request);
    assert.match(String(status().why?.params.error), error);
    assert.equal(run(5), 'healthy');
  }
});

test('what has never worked is no gap, isn’t listed as failing, and doesn’t hold up a stop', () => {
  const { run, state, now, status } = playCluster();
  assert.equal(run(70, { metrics: held('absent', NOT_FOUND), health: ERROR, client: LIMITED }), 'healthy');
  assert.ok(!heartbeatTargets(state).some(({ url }) => url.endsWith('/metrics')));
  const group = state.groups.get('kv') ?? assert.fail();
  assert.deepEqual(missingReadings(state, group, new Set(['n3']), 1000, now().mono), []);

  const spots = createBlindSpots(new Map([['data', 60_000]]), ['data']);
  const absent = { node: 'n1', endpoint: 'data', error: '404', isAbsent: true, isDenied: false, fields: {} };
  for (const at of [0, 20_000]) spots.take({ ...absent, sentAt: at, observedAt: at });
  assert.equal(spots.error({ ...status(), quorum: null }, 20_000), null);
});

test('a fault with an alert of its own is no gap', () => {
  for (const fault of [
    { n3: REFUSED },
    { write: HANGS, metrics: ERROR },
    { client: WRONG_PASSWORD },
    { 'n3/client': checked({ outcome: 'unreachable', did: 'read', error: 'refused' }) },
    { 'n3/metrics': { ...ERROR, status: 400 } },
    { write: checked({ outcome: 'denied', did: 'write', error: 'no' }) },
  ])
    assert.doesNotMatch(working({ ...LOGIN, write_check: {} }).run(70, fault), /partly-unread|^healthy$/);
});

test('a gap outlasts a new member, and ends with a maintenance, with its check or with the login', () => {
  for (const settings of [{ ...LOGIN, read_check: false }, {}]) {
    const { run, step, configure } = working(LOGIN);
    run(60, { client: LIMITED });
    configure(LOGIN, [1, 2, 3, 4]);
    step({ kind: 'maintained', nodes: ['n3'] });
    assert.equal(run(10, { client: LIMITED }), 'healthy, partly-unread n1 n2');
    configure(settings, [1, 2, 3, 4]);
    assert.equal(run(10, { client: LIMITED }), 'healthy');
  }
});

test('an endpoint that may fail by a member’s role is no gap', () => {
  const spec = playCluster().state.probes().get('kv/n2/metrics') ?? assert.fail();
  const metrics = etcd.endpoints.metrics ?? assert.fail();
  const count = (endpoints: typeof etcd.endpoints, error = 'no'): number => {
    const gaps = createGaps({ ...etcd, endpoints });
    for (const [i, each] of [null, error, error].entries()) gaps.take(spec, each, i * 60_000);
    return gaps.lasting('n1', () => false).length;
  };
  assert.equal(count({ metrics }), 1);
  assert.equal(count({ metrics }, 'not supported for learner'), 0);
  assert.equal(count({ metrics: { ...metrics, optional: true } }), 0);
  assert.equal(count({ metrics: { ...metrics, ofLeader: true } }), 0);
  assert.equal(count({ metrics, other: { ...metrics, insteadOf: 'metrics' } }), 0);
});

test('a request that waits for another one is no timeout, and refutes nothing', () => {
  const { run, state } = working(LOGIN);
  run(10, { 'n1/client': WRONG_PASSWORD });
  assert.equal(run(20, { client: BUSY, metrics: BUSY }), 'healthy, login-refused n1');
  assert.equal(state.lastRead('kv/n1/metrics')?.outcome, 'ok');
  assert.equal(state.readTimes(state.probes().get('kv/n1/metrics') ?? assert.fail()).failedAt, -Infinity);
  assert.equal(state.groups.get('kv')?.numbers().basis?.kind, 'reported');
});

test('the failure of an overdue check holds while it is awaited', () => {
  const overdue = held('overdue', { ...HANGS, error: 'no answer in time' });
  assert.equal(working({ write_check: {} }).run(20, { write: overdue }), 'lost, write-fails');
});
