import assert from 'node:assert/strict';
import { test } from 'node:test';

import { inEnglish } from '#lib/messages/english.ts';

import { BUILTIN_RULES } from './builtin-rules.ts';
import { overridden } from './overrides/overrides.ts';
import { unreachable } from './unreachable.ts';

const said = (expr: string, annotations = {}) =>
  unreachable({ expr, annotations, labels: {}, source: 'ui' }, 'en')
    .map((text) => inEnglish(text))
    .join();
const FULLEST =
  'max by (instance) (1 - node_filesystem_avail_bytes{instance=~"a"} / node_filesystem_size_bytes)';

test('a threshold beyond all possible values is reported', () => {
  assert.equal(said(`${FULLEST} > 90`), 'The value can never be above 90: its range ends at 1.');
  assert.match(
    said(`${FULLEST} > 0.9`, { quorate_unit: 'percentunit', quorate_critical_threshold: '1' }),
    /above 100%/,
  );
  for (const expr of [
    'up > 1',
    'sum(rate(a_total[5m])) < 0',
    '100 * avg_over_time(probe_success[1h]) >= 101',
    '100 * quorate_service_error_ratio > 100',
  ])
    assert.notEqual(said(expr), '', expr);
});

test('one that may be reached is not', () => {
  for (const expr of [
    `${FULLEST} >= 1`,
    'sum(up) > 1',
    'up < 1',
    '1 - a / b > 5',
    'node_timex_offset_seconds < -1',
    'deriv(a_total[5m]) < 0',
    'absent(a)',
    '-up < 0',
  ])
    assert.equal(said(expr), '', expr);
  assert.equal(said('rate(process_cpu_seconds_total[5m]) > 2', { quorate_unit: 'percentunit' }), '');
});

test('no built-in threshold is out of reach, until a share is tuned as a percentage', () => {
  assert.deepEqual(
    [...BUILTIN_RULES.values()].flatMap((rule) => unreachable(rule, 'en')),
    [],
  );
  const quota = BUILTIN_RULES.get('etcdDatabaseQuotaLowSpace');
  assert.ok(quota);
  assert.equal(unreachable(overridden(quota, { threshold: 70 }), 'en')[0]?.params.threshold, '7,000%');
});
