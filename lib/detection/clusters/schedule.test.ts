import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createSchedule } from './schedule.ts';

/** Clusters that are read each second, and whose readings hold for three. All have come to rest. */
const start = (count: number) => {
  let now = 0;
  const clusters = Array.from({ length: count }, () => ({
    times: [] as number[],
    readAt: 0,
    isRead: true,
    isTroubled: false,
    restsUntil() {
      const until = this.readAt + 3000;
      return this.isTroubled ? null : (this.times.at(-1) ?? 0) >= until ? Infinity : until;
    },
  }));
  const changed = new Set(clusters);
  const schedule = createSchedule(changed);
  const run = (ms: number): void => {
    for (const until = now + ms; now < until; now += 50) {
      for (const cluster of now % 1000 === 0 ? clusters.filter(({ isRead }) => isRead) : []) {
        cluster.readAt = now;
        schedule.read(cluster, now);
      }
      for (const cluster of schedule.due(now)) {
        cluster.times.push(now);
        schedule.evaluated(cluster, now);
      }
    }
  };
  run(count > 300 ? 40_000 : 20_000);
  for (const { times } of clusters) times.length = 0;
  return { clusters, first: clusters[0] ?? assert.fail(), changed, schedule, run };
};

test('calm clusters are evaluated once a minute, however many there are', () => {
  for (const count of [1, 1000]) {
    const { clusters, run } = start(count);
    run(120_000);
    assert.deepEqual(
      new Set(clusters.map(({ times: [a = 0, b = 0, ...more] }) => [b - a, ...more].join())),
      new Set(['60000']),
    );
  }
});

test('a cluster in trouble is evaluated each second', () => {
  const { first, schedule, run } = start(1);
  first.isTroubled = true;
  schedule.expire(first, 20_000);
  run(3000);
  assert.deepEqual(first.times, [20_000, 21_000, 22_000]);
});

test('a rest ends when a reading expires', () => {
  const { first, run } = start(1);
  first.isRead = false;
  run(30_000);
  assert.deepEqual(first.times, [22_000]);
});

test('news comes first, and for 15 s every reading counts', () => {
  const { clusters, first, changed, schedule, run } = start(3);
  const last = clusters.at(-1) ?? assert.fail();
  schedule.expire(first, 20_000);
  changed.add(last);
  assert.deepEqual(
    schedule.due(20_000).map((each) => clusters.indexOf(each)),
    [2, 0],
  );
  run(14_500);
  schedule.read(last, 34_500);
  run(1500);
  schedule.read(last, 36_000);
  run(10_000);
  assert.deepEqual([first.times, last.times.slice(-3)], [[20_000], [34_000, 34_500, 35_500]]);
});

test('a result is current while it rests, but not for long once news waits', () => {
  const { first, changed, schedule, run } = start(1);
  run(30_000);
  assert.ok(schedule.isCurrent(first, 50_000) && schedule.isResting(first, 50_000));
  changed.add(first);
  assert.ok(!schedule.isResting(first, 50_000));
  schedule.due(50_000);
  assert.deepEqual([schedule.isCurrent(first, 51_000), schedule.isCurrent(first, 52_000)], [true, false]);
});

test('those that a round doesn’t get to come first in the next one', () => {
  const { clusters, first, schedule } = start(3);
  for (const cluster of clusters) schedule.unsettle(cluster, 20_000);
  schedule.evaluated(first, 20_000);
  assert.deepEqual(
    schedule.due(21_000).map((each) => clusters.indexOf(each)),
    [1, 2, 0],
  );
});

test('a hundred clusters at most have the fast pace, each until it has been calm for 15 s', () => {
  const { clusters, schedule } = start(300);
  const fastAt = (at: number): number => clusters.filter((each) => !schedule.isCalm(each, at)).length;
  for (const cluster of clusters) schedule.hurry(cluster, 0);
  assert.deepEqual([fastAt(14_999), fastAt(15_000)], [100, 0]);
  schedule.hurry(clusters[299] ?? assert.fail(), 15_000);
  assert.equal(fastAt(15_000), 1);
});
