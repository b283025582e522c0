import assert from 'node:assert/strict';
import { test } from 'node:test';

import { measureText, tickText } from './measure.ts';

test('values are written in the unit that a reader expects', () => {
  assert.equal(measureText(0.0124, 'seconds', 'en'), '12.4\u00a0ms');
  assert.equal(measureText(0.000_012, 'seconds', 'en'), '12\u00a0µs');
  assert.equal(measureText(-2e9, 'bytes', 'en'), '−2\u00a0GB');
  assert.equal(measureText(0.314, 'ratio', 'en'), '31.4%');
  assert.equal(measureText(0.05, 'milliseconds', 'en'), '50\u00a0µs');
  assert.equal(measureText(null, 'bytes', 'en'), '?');
  assert.equal(measureText(Infinity, 'seconds', 'en'), '+Inf');
  assert.equal(measureText(0.0314, null, 'en'), '0.0314');
});

test('the ticks of an axis differ, however little its values do', () => {
  const ticks = (values: readonly number[], unit: Parameters<typeof tickText>[1]): string =>
    values
      .map((value) => tickText(value, unit, 'en', Math.max(...values) - Math.min(...values)))
      .join(', ')
      .replaceAll('\u00a0', ' ');
  assert.equal(ticks([331e6, 331.2e6, 331.4e6], 'bytes'), '331 MB, 331.2 MB, 331.4 MB');
  assert.equal(ticks([0.0121, 0.0122], 'seconds'), '12.1 ms, 12.2 ms');
  assert.equal(ticks([0.9999, 0.99995], 'ratio'), '99.99%, 99.995%');
  assert.equal(ticks([1_000_100, 1_000_200], null), '1.0001M, 1.0002M');
  assert.equal(ticks([0, 60, 120], 'seconds'), '0, 1 min, 2 min');
});
