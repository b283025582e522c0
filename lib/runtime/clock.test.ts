import assert from 'node:assert/strict';
import { test } from 'node:test';

import { pause, runAfter, togetherMs } from './clock.ts';

test('loops that began at different times continue together, and none runs twice in its interval', () => {
  assert.deepEqual(
    [0, 300, 700, 999, 1000.4].map((now) => now + togetherMs(1000, now)),
    [1000, 1000, 2000, 2000, 2000],
  );
  assert.equal(4700 + togetherMs(10_000, 4700), 15_000);
  assert.equal(togetherMs(250, 4700), 250, 'a short pause stays exact');
});

test('pauses that share a timer all end with their signal, and not with another', async () => {
  const [one, other] = [new AbortController(), new AbortController()];
  const ended: string[] = [];
  const both = Promise.all([pause(60_000, one.signal), pause(60_000, one.signal)]);
  const last = pause(60_000, other.signal).then(() => ended.push('other'));
  one.abort();
  await both;
  assert.deepEqual(ended, []);
  other.abort();
  await last;
});

test('work waits for longer than one timer can, and can be canceled meanwhile', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const dayMs = 86_400_000;
  const canceled = new AbortController();
  const days: number[] = [];
  let day = 0;
  for (const { signal } of [new AbortController(), canceled])
    runAfter(60 * dayMs, () => days.push(day), signal);
  for (day = 1; day < 100; day += 1) {
    t.mock.timers.tick(dayMs);
    if (day === 30) canceled.abort();
  }
  assert.deepEqual(days, [60]);
});
