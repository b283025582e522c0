import assert from 'node:assert/strict';
import { test } from 'node:test';

import { measureText, metricUnitOf, tickText, unitOf } from './measure.ts';

test('the unit of an expression follows from its metrics, unless something changes it', () => {
  const cases = {
    process_resident_memory_bytes: 'bytes',
    'max by (instance) (scrape_duration_seconds{job="a_bytes"})': 'seconds',
    'histogram_quantile(0.99, sum by (le) (rate(etcd_disk_backend_commit_duration_seconds_bucket[5m])))':
      'seconds',
    'avg_over_time(scrape_duration_seconds[5m] offset 1h)': 'seconds',
    'rate(process_cpu_seconds_total[5m])': null,
    'increase(node_network_receive_bytes[5m])': null,
    'a_bytes / b_bytes': null,
    'scrape_duration_seconds > 1': null,
    process_start_time_seconds: null,
    node_boot_timestamp_seconds: null,
    up: null,
    a_seconds_bucket: null,
    'histogram_count(a_seconds)': null,
    'count(a_bytes)': null,
    'a_bytes or b_seconds': null,
    '"a_bytes"': null,
  };
  for (const [expr, unit] of Object.entries(cases)) assert.equal(unitOf(expr), unit, expr);
});

test('a unit in the metadata of a metric counts before its name', () => {
  const declared = new Map([
    ['cache_hit_ratio', 'ratio'],
    ['latency', 'ms'],
    ['http.body.size', 'By'],
    ['flow_bytes', 'bytes_per_second'],
  ]);
  const cases = {
    cache_hit_ratio: 'ratio',
    'histogram_quantile(0.9, rate(latency_bucket[5m]))': 'milliseconds',
    latency_sum: 'milliseconds',
    latency_count: null,
    'max({"http.body.size", job="a"})': 'bytes',
    flow_bytes: null,
    other_bytes: 'bytes',
  };
  for (const [expr, unit] of Object.entries(cases)) assert.equal(unitOf(expr, declared), unit, expr);
  assert.equal(metricUnitOf('sum by (le) (rate(latency_bucket[5m]))', declared), 'milliseconds');
});

test('values are written in the unit that a reader expects', () => {
  assert.equal(measureText(0.0124, 'seconds', 'en'), '12\u00a0ms');
  assert.equal(measureText(0.000_012, 'seconds', 'en'), '12\u00a0µs');
  assert.equal(measureText(-2e9, 'bytes', 'en'), '−2.0\u00a0GB');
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
