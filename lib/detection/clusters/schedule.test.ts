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

test('a thousand calm clusters are evaluated every two seconds, a few in each tick', () => {
  const { clusters, run } = start(1000);
  run(10_000);
  const gaps = clusters.flatMap(({ times }) => times.slice(1).map((at, i) => at - (times[i] ?? 0)));
  assert.deepEqual([Math.min(...gaps), Math.max(...gaps) < 2500, gaps.length], [2000, true, 4000]);
  const byTick = Map.groupBy(
    clusters.flatMap(({ times }) => times),
    (at) => at,
  );
  assert.ok(byTick.values().every(({ length }) => length <= 40));
});

test('news is evaluated in the next tick, and so are the readings that follow it', () => {
  const { clusters, changed, schedule, run } = start(1000);
  const last = clusters.at(-1);
  assert.ok(last);
  run(2000);
  changed.add(last);
  run(100);
  schedule.unsettle(last, 2100);
  run(100);
  assert.deepEqual(last.times.slice(1), [2000, 2100, 2150]);
});

test('clusters that can’t be evaluated yet don’t keep the others waiting', () => {
  const { schedule } = start(80);
  assert.equal(schedule.due(0).union(schedule.due(50)).size, 80);
});
