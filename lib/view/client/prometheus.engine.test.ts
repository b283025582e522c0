import assert from 'node:assert/strict';
import { after, before, mock, test } from 'node:test';

import { eventually, serveApi, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { labelValues, queryAt, QueryError, queryRange, readMetrics } from './prometheus.ts';

const MINUTE = 60_000;
const end = Math.floor(Date.now() / MINUTE) * MINUTE - 10 * MINUTE;
const target = await serveMetrics(
  () => `# HELP requests_total Requests, by "code".
# TYPE requests_total counter
requests_total{code="200"} 1
# HELP latency_seconds How long they take.
# TYPE latency_seconds histogram
latency_seconds_bucket{le="1"} 1
latency_seconds_bucket{le="+Inf"} 2
latency_seconds_sum 3
latency_seconds_count 2
plain 5
constructor 1
`,
);
const point = (labels: Record<string, string>, value: number) => ({ labels, value });
const quorate = await startQuorate({
  config: `scrape_configs: [{ job_name: app, scrape_interval: 1s, scrape_timeout: 1s, static_configs: [{ targets: ['${target.address}'] }] }]`,
  history: {
    events: [],
    samples: Array.from({ length: 5 }, (_, i) => ({
      at: end - (4 - i) * MINUTE,
      values: [
        point({ __name__: 'old', place: 'attic', 'service.name': 'a/b' }, i),
        point(
          { __name__: 'old', place: 'hall "x"', 'service.name': 'ü' },
          [NaN, Infinity, -Infinity, 0, -0.5][i] ?? 0,
        ),
      ],
      stale: [],
    })),
  },
});
const api = await serveApi();
const { fetch } = globalThis;
before(() => {
  // Browsers resolve paths by the address of the page.
  mock.method(globalThis, 'fetch', (path: string, options?: RequestInit) =>
    fetch(new URL(path, `http://${api.address}`), options),
  );
});
after(async () => {
  mock.restoreAll();
  await quorate.stop();
  await Promise.all([api.stop(), target.stop()]);
});

const question = (expr: string) => ({ expr, limit: 100, at: end });

test('a query over a range has the values of each series, infinite ones and NaN included', async () => {
  const { series, text, warnings, samplesRead } = await queryRange({
    ...{ expr: 'old', limit: 100 },
    ...{ from: end - 4 * MINUTE, to: end, stepMs: MINUTE },
  });
  assert.deepEqual(
    series.map(({ labels, points }) => [labels.place, points.map(({ value }) => value)]),
    [
      ['attic', [0, 1, 2, 3, 4]],
      ['hall "x"', [NaN, Infinity, -Infinity, 0, -0.5]],
    ],
  );
  assert.deepEqual(
    series[0]?.points.map(({ at }) => at),
    [4, 3, 2, 1, 0].map((minutes) => end - minutes * MINUTE),
  );
  assert.deepEqual([text, warnings, samplesRead], [null, [], 10]);
});

test('a query at one time shows a vector, a range, a number and a text', async () => {
  const shown = async (expr: string) => {
    const { series, text } = await queryAt(question(expr));
    return [series.map(({ labels, points }) => [labels.place, ...points.map(({ value }) => value)]), text];
  };
  assert.deepEqual(await shown('old{place="attic"}'), [[['attic', 4]], null]);
  assert.deepEqual(await shown('old{place="attic"}[2m]'), [[['attic', 3, 4]], null]);
  assert.deepEqual(await shown('1 / 0'), [[[undefined, Infinity]], null]);
  assert.deepEqual(await shown('"5"'), [[], '5'], 'a text that looks like a number');
  assert.deepEqual(await shown('nothing'), [[], null]);
});

test('series beyond the limit are left out with a warning, and so are notes about the query', async () => {
  const few = await queryAt({ ...question('old'), limit: 1 });
  assert.equal(few.series.length, 1);
  assert.match(few.warnings.join(), /truncated/);
  const { warnings } = await queryAt(question('rate(old[5m])'));
  assert.match(warnings.join(), /might not be a counter/);
});

test('an error has its place in the expression, without repeating it', async () => {
  const errorOf = async (asked: Promise<unknown>): Promise<QueryError> => {
    const error = await asked.then(
      () => null,
      (cause: unknown) => cause,
    );
    assert.ok(error instanceof QueryError);
    return error;
  };
  const invalid = await errorOf(queryAt(question('sum(\n  old{place=})')));
  assert.deepEqual(invalid.place, { line: 2, column: 13 });
  assert.doesNotMatch(invalid.message, /2:13|invalid parameter/);
  const failed = await errorOf(queryAt(question('old * on() old')));
  assert.equal(failed.place, null);
  assert.match(failed.message, /many-to-many/);
  const range = { expr: 'old', limit: 1, from: 0, to: end, stepMs: 1000 };
  assert.match((await errorOf(queryRange(range))).message, /11,000 points/);
});

test('a query can be canceled', async () => {
  const canceling = new AbortController();
  const asked = queryAt(question('old'), canceling.signal);
  canceling.abort();
  await assert.rejects(asked, { name: 'AbortError' });
});

test('metrics have the type and the description of their family', async () => {
  const known = await eventually('the target is scraped', async () => {
    const metrics = await readMetrics();
    return (
      metrics.some(({ type }) => type === 'counter') && new Map(metrics.map((each) => [each.name, each]))
    );
  });
  const shown = (name: string) => [known.get(name)?.type, known.get(name)?.help];
  assert.deepEqual(shown('requests_total'), ['counter', 'Requests, by "code".']);
  for (const suffix of ['bucket', 'sum', 'count'])
    assert.deepEqual(shown(`latency_seconds_${suffix}`), ['histogram', 'How long they take.']);
  for (const name of ['plain', 'constructor', 'old']) assert.deepEqual(shown(name), ['unknown', ''], name);
});

test('the values of a label are those of the selected series, whatever characters its name has', async () => {
  assert.deepEqual(await labelValues('place', ''), ['attic', 'hall "x"']);
  assert.deepEqual(await labelValues('place', 'old{place=~"a.*"}'), ['attic']);
  assert.deepEqual(await labelValues('service.name', 'old'), ['a/b', 'ü']);
  assert.deepEqual(await labelValues('nothing', ''), []);
  await assert.rejects(labelValues('place', 'old{'), QueryError);
});
