import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parseGoDuration } from './go-duration.ts';

test('reads durations as Go does', () => {
  const read = {
    '0': 0,
    '1h30m': 5_400_000,
    '-1.5s': -1500,
    '+.5s': 500,
    '2.ms': 2,
    '250µs': 0.25,
    '250μs': 0.25,
  };
  for (const [text, ms] of Object.entries(read)) assert.equal(parseGoDuration(text), ms, text);
  for (const text of ['', '-', '5', '1d', 's', '1s 2s', '1s-2s', '1..5s', '1constructor'])
    assert.equal(parseGoDuration(text), null, text);
});
