import assert from 'node:assert/strict';
import { test } from 'node:test';

import { judgeStops, playStops } from './stops.ts';

test('no yes costs a quorum, and settled clusters allow safe stops', async () => {
  const stops = (await Array.fromAsync({ length: 6 }, (_, i) => playStops(i + 1, 8))).flat(2);
  const { wrong, settled, refused } = judgeStops(stops);
  assert.deepEqual(wrong, []);
  assert.ok(stops.some(({ isSafe }) => !isSafe));
  assert.ok(refused.length < settled.length / 10, JSON.stringify(refused));
});
