import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createStallWatch } from './stall-watch.ts';

test('a thread whose counter stands still for a second is stalled until it runs again', () => {
  const watch = createStallWatch(1000);
  assert.deepEqual(watch.evaluate({ main: 1, data: 1 }, 0), []);
  assert.deepEqual(watch.evaluate({ main: 2, data: 1 }, 900), []);
  assert.deepEqual([watch.stalledSince('main', 1500), watch.stalledSince('data', 999)], [null, null]);
  assert.equal(watch.stalledSince('data', 1000), 0);
  assert.deepEqual(watch.evaluate({ main: 3, data: 1 }, 1500), [], 'it is reported once it is over');
  assert.deepEqual(watch.evaluate({ main: 4, data: 1 }, 2400), []);
  assert.deepEqual(watch.evaluate({ main: 5, data: 2 }, 2500), [{ thread: 'data', from: 0, to: 2500 }]);
  assert.equal(watch.stalledSince('data', 2600), null);
  assert.equal(watch.stalledSince('unknown', 2600), null);
});

test('a stall of our own proves nothing about the other threads', () => {
  const watch = createStallWatch(1000);
  watch.evaluate({ main: 1 }, 0);
  watch.reset(5000);
  assert.equal(watch.stalledSince('main', 5500), null);
  assert.deepEqual(watch.evaluate({ main: 2 }, 5500), []);
});
