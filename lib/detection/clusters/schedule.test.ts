import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createSchedule } from './schedule.ts';

const start = (count: number) => {
  const clusters = Array.from({ length: count }, () => ({ times: [] as number[] }));
  const changed = new Set(clusters);
  const schedule = createSchedule(changed);
  let now = 0;
  const run = (ms: number): void => {
    for (const until = now + ms; now < until; now += 50) {
      for (const cluster of clusters) schedule.read(cluster, now);
      for (const cluster of schedule.due(now)) {
        changed.delete(cluster);
        cluster.times.push(now);
      }
    }
  };
  return { clusters, changed, schedule, run };
};

test('calm clusters are evaluated every two seconds, a thousand every ten, and a few in each tick', () => {
  for (const [count, everyMs] of [
    [200, 2000],
    [1000, 10_000],
  ] as const) {
    const { clusters, run } = start(count);
    run(5 * everyMs);
    // The first evaluations come closer together than later ones may.
    const gaps = clusters.flatMap(({ times }) => times.slice(2).map((at, i) => at - (times[i + 1] ?? 0)));
    assert.deepEqual([Math.min(...gaps), Math.max(...gaps) < everyMs + 500], [everyMs, true]);
    const byTick = Map.groupBy(
      clusters.flatMap(({ times }) => times),
      (at) => at,
    );
    assert.ok(byTick.values().every(({ length }) => length <= 40));
  }
});

test('an evaluation holds until the next one is due, but not for long once there is news', () => {
  const { clusters, changed, schedule, run } = start(1000);
  const [first = assert.fail()] = clusters;
  run(4000);
  assert.deepEqual([schedule.holds(first, 10_000), schedule.holds(first, 11_000)], [true, false]);
  changed.add(first);
  assert.deepEqual([schedule.holds(first, 2000), schedule.holds(first, 3000)], [true, false]);
});

test('a hundred clusters at most have the fast pace, each until it has been calm for 15 s', () => {
  const { clusters, schedule } = start(300);
  const fastAt = (at: number): number => clusters.filter((each) => !schedule.isCalm(each, at)).length;
  for (const cluster of clusters) schedule.hurry(cluster, 0);
  assert.deepEqual([fastAt(14_999), fastAt(15_000)], [100, 0]);
  schedule.hurry(clusters[299] ?? assert.fail(), 15_000);
  assert.equal(fastAt(15_000), 1);
});

test('news is evaluated in the next tick, and so are the readings that follow it', () => {
  const { clusters, changed, schedule, run } = start(1000);
  const last = clusters.at(-1);
  assert.ok(last);
  run(4000);
  changed.add(last);
  run(100);
  schedule.unsettle(last, 4100);
  run(100);
  assert.deepEqual(last.times.slice(1), [4000, 4100, 4150]);
});

test('clusters that can’t be evaluated yet don’t keep the others waiting', () => {
  const { schedule } = start(30);
  assert.equal(new Set([...schedule.due(0), ...schedule.due(50)]).size, 30);
});

test('those that a round doesn’t get to come first in the next one', () => {
  const { clusters, schedule } = start(30);
  assert.equal(schedule.due(0).next().value, clusters[0]);
  assert.equal(schedule.due(50).next().value, clusters[1]);
});

test('news waits unread only in a long queue, and not right after other news', () => {
  const { clusters, changed, schedule } = start(200);
  const [quiet = assert.fail(), unsettled = assert.fail()] = clusters;
  changed.delete(quiet);
  changed.delete(unsettled);
  schedule.unsettle(unsettled, 0);
  assert.deepEqual([schedule.enqueue(quiet, 0), schedule.enqueue(unsettled, 0)], [true, false]);
  assert.ok(changed.has(quiet));
  changed.clear();
  assert.equal(schedule.enqueue(quiet, 0), false);
});
