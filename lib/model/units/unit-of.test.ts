import assert from 'node:assert/strict';
import { test } from 'node:test';

import { metricUnitOf, unitOf } from './unit-of.ts';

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
