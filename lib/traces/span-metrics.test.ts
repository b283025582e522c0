import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';

import { SpanMetrics } from './span-metrics.ts';
import { makeSpan } from './testdata/spans.ts';

const MINUTE = 60_000;

/** The values of a metric, by the given labels. */
const valuesOf = (
  batch: SeriesBatch | undefined,
  metric: string,
  ...names: string[]
): Record<string, number | undefined> =>
  Object.fromEntries(
    (batch?.values ?? [])
      .filter(({ labels }) => labels.__name__ === metric)
      .map(({ labels, value, histogram }) => [
        names.map((name) => (labels as Labels)[name] ?? '').join(' '),
        histogram?.count ?? value,
      ]),
  );

test('operations and calls have their number, errors and durations, whichever side arrives first', () => {
  const metrics = new SpanMetrics(0);
  const client = makeSpan({ id: 'b', parent: 'a', service: 'web', name: 'pay', kind: 'client', duration: 900 });
  const server = makeSpan({ id: 'c', parent: 'b', service: 'bank', name: 'charge', kind: 'server', duration: 500, isFailed: true });
  const start = makeSpan({ id: 'a', service: 'web', name: 'buy', kind: 'server', duration: 1000 });
  const query = makeSpan({ id: 'd', parent: 'c', service: 'bank', name: 'SELECT', kind: 'client', duration: 3, attributes: [['db.system', 'redis']] });
  metrics.add([server, start], 1000);
  metrics.add([client, query], 9000);
  const [first, now] = metrics.collect(10_000);
  assert.deepEqual(valuesOf(now, 'traces_spanmetrics_calls_total', 'service', 'span_name', 'status_code'), {
    'web buy STATUS_CODE_UNSET': 1,
    'web pay STATUS_CODE_UNSET': 1,
    'bank charge STATUS_CODE_ERROR': 1,
    'bank SELECT STATUS_CODE_UNSET': 1,
  });
  const calls = { 'web bank ': 1, 'user web virtual_node': 1, 'bank redis database': 1 };
  const ends = ['client', 'server', 'connection_type'];
  assert.deepEqual(valuesOf(now, 'traces_service_graph_request_total', ...ends), calls);
  assert.deepEqual(valuesOf(now, 'traces_service_graph_request_server_seconds', ...ends), calls);
  assert.deepEqual(valuesOf(now, 'traces_service_graph_request_failed_total', ...ends), {
    'web bank ': 1,
    'user web virtual_node': 0,
    'bank redis database': 0,
  });
  // Rates include the first requests, because the counters began with 0.
  assert.equal(first?.at, 0);
  assert.deepEqual(new Set(Object.values(valuesOf(first, 'traces_service_graph_request_total', ...ends))), new Set([0]));
}); // prettier-ignore

test('a sampled span counts for those that it stands for', () => {
  const metrics = new SpanMetrics(0);
  const span = makeSpan({ id: 'a', service: 'web', name: 'buy', kind: 'server', duration: 1 });
  metrics.add([{ ...span, traceState: 'vendor=1,ot=rv:1;th:c' }, span], 0);
  assert.deepEqual(valuesOf(metrics.collect(1).at(-1), 'traces_spanmetrics_calls_total', 'service'), {
    web: 5,
  });
});

test('a caller whose server sends no spans calls what it names, and the series end some time after the last span', () => {
  const metrics = new SpanMetrics(0);
  const call = makeSpan({ id: 'a', parent: 'x', service: 'web', name: 'GET', kind: 'client', duration: 5, attributes: [['server.address', 'example.org']] });
  metrics.add([call, { ...call, id: '00000000000000bb', attributes: [] }], 0);
  metrics.collect(10_000);
  const now = metrics.collect(20_000).at(-1);
  assert.deepEqual(valuesOf(now, 'traces_service_graph_request_total', 'client', 'server'), { 'web example.org': 1 });
  assert.deepEqual(valuesOf(now, 'traces_service_graph_unpaired_spans_total', 'client'), { web: 1 });
  const last = metrics.collect(20 * MINUTE).at(-1);
  assert.equal(last?.values.length, 0);
  assert.equal(last?.stale.length, now?.values.length);
  assert.ok(metrics.isEmpty);
}); // prettier-ignore

test('services with ids in their names don’t become any number of series', () => {
  const metrics = new SpanMetrics(0);
  for (let i = 0; i < 10_000; i += 1) metrics.add([makeSpan({ id: 'a', service: `job-${i}` })], 0);
  const calls = valuesOf(metrics.collect(1).at(-1), 'traces_spanmetrics_calls_total', 'service');
  assert.ok(Object.keys(calls).length <= 3001);
  assert.equal(calls['other services'], 7000);
});
