import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DAY_MS } from '#lib/model/time.ts';

import { formatRange, MAX_RANGE_MS, parseRange, rangeBetween, rangePresets } from './time-range.ts';

test('presets end at the retention', () => {
  assert.equal(
    rangePresets(15 * DAY_MS)
      .map(formatRange)
      .join(' '),
    '5m 15m 1h 6h 24h 7d 15d',
  );
  assert.deepEqual(rangePresets(730 * DAY_MS), rangePresets(null));
});

test('a URL may have any duration', () => {
  assert.deepEqual(['24h', '1m30s', '0', '999y', 'soon', '-1h', null].map(parseRange), [
    DAY_MS,
    90_000,
    10_000,
    MAX_RANGE_MS,
    null,
    null,
    null,
  ]);
});

test('a selection has whole seconds, and ends now at the latest', () => {
  assert.deepEqual(rangeBetween(90_200, 30_900, 200_000), { to: 91_000, spanMs: 61_000 });
  assert.deepEqual(rangeBetween(30_000, 500_000, 200_500), { to: 200_000, spanMs: 170_000 });
});
