import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FROZEN, jobWith, OK, playJob, REFUSED } from './testdata/job.ts';

/** Each node on a host of its own, so that no other speaks for it. */
const portChecks = (keys = 'tcp: {}'): string => jobWith(keys).replace('h:2', 'i:2').replace('h:3', 'j:3');

test('a port that has closed is down after an interval, without a held connection', () => {
  const { run, secondsUntilDown } = playJob(portChecks());
  run(30);
  assert.equal(secondsUntilDown(REFUSED), 1);
});

test('so is an HTTP server that was never seen to close its connection, but not after a single refusal', () => {
  const { run, count, secondsUntilDown } = playJob(portChecks('pull: {}'));
  run(30);
  const results = [REFUSED];
  run(30, () => results.pop() ?? OK);
  assert.equal(count('node.down'), 0);
  assert.equal(secondsUntilDown(REFUSED), 1);
});

test('a server that counts connections is checked every five seconds at most, and stays up', () => {
  for (const [keys, expected] of [
    ['tcp: {}', [5000, 1000, 1000]],
    ['tcp: {}, interval: 200ms', [5000, 200, 200]],
    ['tcp: {}, interval: 30s', [30_000, 30_000, 30_000]],
  ] as const) {
    const { run, state, count } = playJob(portChecks(keys));
    assert.equal(run(120, { ...OK, countedBy: 'ssh' }).state, 'up');
    assert.deepEqual(
      [...state.probes().values()].map(({ intervalMs }) => intervalMs),
      expected,
    );
    assert.equal(count('node.suspect') + count('node.down'), 0);
  }
});

const GREETED = { ...OK, countedBy: 'mysql' } as const;
const PAUSED = {
  outcome: 'http-status',
  error: 'it delays',
  isPaused: true,
  isRepeated: true,
  countedBy: 'mysql',
} as const;

const playPaused = () => {
  const job = playJob(portChecks());
  job.run(30, GREETED, GREETED);
  job.run(120, PAUSED, GREETED);
  return job;
};

test('a node whose check is paused is neither up nor down, and its job asks for a login', () => {
  const { run, node, kinds, count } = playPaused();
  assert.partialDeepStrictEqual(node(), { state: 'unknown', failure: { kind: 'paused' } });
  assert.deepEqual(kinds(), ['needs-login']);
  run(120, PAUSED, PAUSED);
  assert.deepEqual(kinds().toSorted(), ['checks-paused', 'needs-login']);
  assert.equal(run(10, GREETED, GREETED).state, 'up');
  assert.deepEqual(kinds(), []);
  assert.equal(count('node.down') + count('node.suspect') + count('monitor.isolated'), 0);
});

test('after a pause, a dead or frozen server is down, but not one that greets late once', () => {
  assert.equal(playPaused().secondsUntilDown(REFUSED), 1);
  assert.partialDeepStrictEqual(playPaused().run(35, FROZEN), {
    state: 'down',
    failure: { error: 'no answer' },
  });
  for (const { run, count } of [playPaused(), playJob(portChecks(), playPaused().past())]) {
    assert.equal(run(5, FROZEN).failure?.kind, 'paused');
    run(60, PAUSED);
    assert.equal(count('node.down'), 0);
  }
});
