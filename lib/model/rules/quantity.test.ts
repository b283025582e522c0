import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BUILTIN_RULES } from '#lib/alerting/rules/builtin-rules.ts';
import { thresholdOf } from '#lib/alerting/rules/overrides/threshold.ts';

import { contradictedUnit, isOtherSize, quantityOf } from './quantity.ts';

test('the unit of a rule is the one it names, or that of its query or its templates', () => {
  const unit = (expr: string, annotations = {}) => quantityOf({ expr, annotations }).unit;
  assert.equal(unit('a / b > 0.9', { quorate_unit: 'ratio' }), 'percentunit');
  assert.equal(unit('a_bytes > 1', { quorate_unit: 'none' }), 'none');
  assert.equal(unit('(a_bytes > 1) and on (job) up == 1'), 'decbytes');
  assert.equal(unit('sum(rate(a_bytes_total[5m])) > 1'), 'Bps');
  assert.equal(unit('1000 * quorate_cluster_write_check_duration_seconds > 250'), 'ms');
  assert.equal(unit('probe_ssl_earliest_cert_expiry - time() < 14 * 86400'), 's');
  assert.equal(unit('a / b > 0.9', { summary: 'At {{ $value | humanizePercentage }}' }), 'percentunit');
  for (const expr of [
    '(expiry - time()) / 86400 < 14',
    'a_bytes / 1e9 > 5',
    'a_bytes > bool 1',
    'count(a_bytes) > 1',
  ])
    assert.equal(unit(expr), '', expr);
});

test('a built-in threshold has a unit unless it is a count', () => {
  const COUNTS =
    /Members|Member(?!Clock)|Churn|Groups[BW]|Overrun|Requests$|Synced|Timeline|SlowConsumers|Kafka(?!Consumer)|Evaluations|AuditLog|Regions|Inconsistent|Peers/;
  const wrong = [...BUILTIN_RULES.values()].filter(
    (rule) => thresholdOf(rule.expr) !== null && (quantityOf(rule).unit === '') !== COUNTS.test(rule.name),
  );
  assert.deepEqual(
    wrong.map(({ name }) => name),
    [],
  );
});

test('a unit that is another size than the query returns is found out', () => {
  const returned = (query: string, unit: string) =>
    contradictedUnit({ expr: `${query} > 300`, annotations: { quorate_unit: unit } });
  const responseTime = 'max by (node) (a_seconds and a_success == 1 and on (node) info{cluster="x"})';
  assert.equal(returned(responseTime, 'ms'), 's');
  assert.equal(returned(responseTime, 's'), null);
  assert.equal(returned(`1000 * ${responseTime}`, 'ms'), null);
  assert.equal(returned('count(a_seconds > 1)', 'ms'), null);
  assert.equal(returned('a_bytes', 'bytes'), null);
  assert.ok(isOtherSize('percent', 'percentunit') && isOtherSize('Bps', 'bps'));
});
