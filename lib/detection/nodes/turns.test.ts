import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FROZEN, OK, playJob } from '../testdata/job.ts';

/** `h:1` stays up, so that the monitor doesn't doubt its own network. */
const freeze = (count: number) => {
  const targets = Array.from({ length: count + 1 }, (_, i) => `h:${i + 1}`);
  const job = playJob(
    JSON.stringify({ heartbeats: [{ name: 'web', interval: '1s', static_configs: [{ targets }] }] }),
  );
  job.run(10);
  let [ticks, most] = [0, 0];
  for (; job.count('node.down') < count && ticks < 1200; ticks += 1) {
    const before = job.state.evaluations();
    job.run(0.05, OK, FROZEN);
    // Each probe's result has an evaluation of its own.
    if (ticks % 20 > 0) most = Math.max(most, job.state.evaluations() - before);
  }
  return { seconds: ticks / 20, most };
};

test('hundreds of silent nodes take turns, and are all down at most a second later than a few', () => {
  const [few, many] = [freeze(100), freeze(600)];
  assert.ok(
    few.seconds < 60 && many.seconds <= few.seconds + 1,
    `${many.seconds} s, against ${few.seconds} s`,
  );
  assert.ok(few.most >= 100 && many.most <= 70, `${few.most} and ${many.most} in one round`);
});
