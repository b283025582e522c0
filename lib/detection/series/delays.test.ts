import assert from 'node:assert/strict';
import { test } from 'node:test';

import { playStarved } from '../testdata/starved.ts';

/** The longest delay that a monitor reports, in seconds. */
const delayOf = (play: (monitor: ReturnType<typeof playStarved>) => void): number => {
  const monitor = playStarved();
  monitor.run(30_000);
  play(monitor);
  monitor.run(2000);
  return Math.max(...monitor.delays);
};

test('pauses between which all work is done don’t add up', () => {
  assert.equal(
    delayOf(({ starve }) => starve(120_000, 300, 3000)),
    0,
  );
  assert.equal(
    delayOf(({ starve }) => starve(120_000, 3000, 20_000)),
    3,
  );
});

test('a long pause delays everything by its length, and only once', () => {
  const { run, starve, delays } = playStarved();
  run(30_000);
  starve(1, 20_000, 5000);
  assert.deepEqual([Math.max(...delays), delays.at(-1)], [20, 0]);
});

test('alerts wait while the thread that evaluates rules is blocked', () => {
  const blocked = (thread: 'isDataBlocked' | 'isMainBlocked'): number =>
    delayOf(({ world, run }) => {
      world[thread] = true;
      run(25_000);
      world[thread] = false;
    });
  assert.equal(blocked('isDataBlocked'), 25);
  assert.ok(blocked('isMainBlocked') > 10, 'and so do pushed heartbeats');
});

for (const node of ['n3', 'w1', 'e1'])
  test(`the verdict on a silent ${node} is late only if our pauses hold it back`, () => {
    const silent = (calmMs: number, stallMs: number): number =>
      delayOf(({ world, run, starve }) => {
        world.silent.add(node);
        run(calmMs);
        starve(30_000, stallMs, 50);
      });
    assert.ok(silent(0, 450) > 20);
    assert.equal(silent(0, 0), 0);
    assert.equal(silent(120_000, 450), 0, 'it was down before');
  });

test('no verdict is due on a member that its peers hear', () => {
  const seconds = delayOf(({ world, run, starve }) => {
    world.silent.add('n3');
    world.peersHear = true;
    run(10_000);
    starve(30_000, 300, 1000);
  });
  assert.equal(seconds, 0);
});

test('probes that wait to be sent are late', () => {
  assert.equal(
    delayOf(({ world }) => (world.queuedMs = 12_000)),
    12,
  );
});

test('a cluster with news is late until it is evaluated', () => {
  const members = (i: number) => [{ node: `n${i}`, address: `127.0.0.1:${i + 1}` }];
  const clusters = Array.from({ length: 60 }, (_, i) => ({
    name: `c${i}`,
    system: 'raft',
    members: members(i),
  }));
  const { world, run, configure, delays } = playStarved();
  configure(JSON.stringify({ clusters }));
  run(6000);
  assert.equal(Math.max(...delays), 0);
  world.isSliced = true; // time for one cluster in each tick
  world.leader = null;
  run(4000);
  assert.ok(Math.max(...delays) >= 1);
});

test('a monitor without spare time still evaluates the clusters that have news', () => {
  const members = (i: number) => [{ node: `n${i}`, address: `127.0.0.1:${i + 1}` }];
  const clusters = Array.from({ length: 200 }, (_, i) => ({
    name: `c${i}`,
    system: 'raft',
    members: members(i),
  }));
  const { world, run, starve, configure, delays } = playStarved();
  configure(JSON.stringify({ clusters }));
  run(4000);
  world.isSliced = true;
  world.leader = null;
  starve(12_000, 450, 50);
  assert.ok(Math.max(...delays) <= 2, delays.join());
});
