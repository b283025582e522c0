import assert from 'node:assert/strict';
import { test } from 'node:test';

import { failureText, runTestFile } from '#lib/alerting/rules/unit-test/run.ts';
import { readTestFile } from '#lib/alerting/rules/unit-test/test-file.ts';
import { runSync } from '#lib/model/task.ts';
import { arraySamples } from '#lib/query/promql/testdata/queries.ts';

import { attainment } from './attainment.ts';
import { objectiveGroup } from './objective-rules.ts';
import type { Indicator, Objective } from './objective.ts';

const [MINUTE, HOUR, DAY] = [60_000, 3_600_000, 86_400_000];

const objectiveOf = (indicator: Indicator, windowMs = 30 * DAY): Objective => ({
  ...{ name: 'web', indicator, targetPercent: 99, windowMs, labels: {}, annotations: {} },
});

/** Runs the rules of an objective over series, and checks the values of expressions at some times. */
const assertValues = (
  objective: Objective,
  series: Readonly<Record<string, string>>,
  expected: readonly (readonly [at: string, expr: string, value: number | null])[],
  interval = '15s',
): void => {
  const text = JSON.stringify({
    evaluation_interval: interval,
    tests: [
      {
        interval,
        input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
        promql_expr_test: expected.map(([at, expr, value]) => ({
          eval_time: at,
          expr: `round(sum(${expr}), 0.01)`,
          exp_samples: value === null ? [] : [{ labels: '{}', value }],
        })),
      },
    ],
  });
  const read = readTestFile(text, 'objective.test.yml');
  assert.ok(read.ok, JSON.stringify(read));
  const outcomes = runTestFile(read.file, [objectiveGroup(objective)]);
  assert.deepEqual(
    outcomes.map(({ failures }) => failures.map(failureText)),
    [[]],
  );
};

const server = 'service="web", span_kind="SPAN_KIND_SERVER"';
const state = (node: string, is: string) =>
  Object.fromEntries(
    ['up', 'down', 'unknown'].map((one) => [
      `quorate_node_state{node="${node}", state="${one}"}`,
      one === is ? '1x9' : '0x9',
    ]),
  );
const nodes = {
  ...{ ...state('a', 'up'), ...state('b', 'down'), ...state('c', 'unknown'), ...state('d', 'up') },
  ...Object.fromEntries(
    ['a', 'b', 'c'].map((node) => [`quorate_member_info{cluster="kv", node="${node}"}`, '1x9']),
  ),
};
const available = 'quorate_cluster_availability{cluster="kv"}';
const latency = { kind: 'latency', service: 'web', thresholdMs: 1000 } as const;
const durations = (buckets: string, count: number) => ({
  [`traces_spanmetrics_latency{${server}}`]: `{{schema:0 count:0 sum:0 buckets:[0 0]}}+{{schema:0 count:${count} sum:0 buckets:[${buckets}]}}x9`,
});

const CASES: readonly (readonly [
  string,
  Indicator,
  Readonly<Record<string, string>>,
  total: number | null,
  bad: number | null,
])[] = [
  ['all nodes', { kind: 'nodes', cluster: '' }, nodes, 3, 1],
  ['the nodes of a cluster', { kind: 'nodes', cluster: 'kv' }, nodes, 2, 1],
  ['a cluster that accepts writes', { kind: 'cluster', cluster: 'kv' }, { [available]: '1x9' }, 1, 0],
  ['a cluster whose writes fail', { kind: 'cluster', cluster: 'kv' }, { [available]: '0x9' }, 1, 1],
  [
    'a cluster whose writes fail at times',
    { kind: 'cluster', cluster: 'kv' },
    { [available]: '0.7x9' },
    1,
    0.3,
  ],
  ['a cluster whose health is unknown', { kind: 'cluster', cluster: 'kv' }, { other: '1x9' }, null, null],
  [
    'targets',
    { kind: 'targets', job: 'j' },
    { 'up{job="j", i="1"}': '1x9', 'up{job="j", i="2"}': '0x9' },
    2,
    1,
  ],
  [
    'a service whose requests all fail',
    { kind: 'errors', service: 'web' },
    { [`traces_spanmetrics_calls_total{${server}, status_code="STATUS_CODE_ERROR"}`]: '0+30x9' },
    2,
    2,
  ],
  ['slow requests', latency, durations('45 15', 60), 4, 1],
  ['an idle service', latency, durations('0 0', 0), 0, 0],
  [
    'expressions',
    { kind: 'custom', good: 'ok # fine', total: 'all' },
    { ok: '3x9', 'all{a="1"}': '2x9', 'all{a="2"}': '2x9' },
    4,
    1,
  ],
  ['missing metrics', { kind: 'targets', job: 'j' }, { other: '1x9' }, null, null],
];
for (const [what, indicator, series, total, bad] of CASES)
  test(`an objective counts the events of ${what}`, () =>
    assertValues(objectiveOf(indicator), series, [
      ['2m', 'objective:events', total],
      ['2m', 'objective:bad_events', bad],
    ]));

const custom = { kind: 'custom', good: 'good', total: 'total' } as const;
const firing = (name: string): string =>
  `ALERTS{alertname="ErrorBudget${name}Burn", alertstate="firing", objective="web"}`;

test('an outage alerts once it has used 2 % of the budget, and the alert ends soon after it', () =>
  // 14.4 % of an hour are 8.64 minutes. The outage lasts from minute 420 to minute 434.
  assertValues(
    objectiveOf(custom),
    { total: '100x450', good: '100x419 0x14 100x20' },
    [
      ['429m', firing('Fast'), null],
      ['430m', firing('Fast'), 1],
      ['441m', firing('Fast'), null],
    ],
    '1m',
  ));

test('errors slightly above the budget only raise the slow alert, and errors within it none', () => {
  const run = (good: number, slow: number | null): void =>
    assertValues(
      objectiveOf(custom),
      { total: '1000x70', good: `${good}x70` },
      [
        ['70m', firing('Fast'), null],
        ['70m', firing('Slow'), slow],
      ],
      '1m',
    );
  run(980, 1);
  run(991, null);
});

const WEEK = objectiveOf(custom, 7 * DAY);
const NOW = 20 * DAY;

/** @param spans from and to as times before now, the distance of the samples, and the rates of all and of bad events */
const attained = (
  spans: readonly (readonly [number, number, number, number, number])[],
  objective = WEEK,
  thinnedBefore = 0,
) => {
  const labels = objectiveGroup(WEEK).rules[0]?.labels;
  const series = (['events', 'bad_events'] as const).map((name, i) => ({
    labels: { ...labels, __name__: `objective:${name}` },
    samples: spans.flatMap(([from, to, stepMs, ...rates]) =>
      Array.from({ length: (from - to) / stepMs }, (_, n) => ({
        at: NOW - from + (n + 1) * stepMs,
        value: rates[i] ?? 0,
        stale: false,
      })),
    ),
  }));
  const result = runSync(attainment(objective, NOW, thinnedBefore, arraySamples(series)));
  return Object.values(result).map((value: unknown) =>
    typeof value === 'number' ? Number(value.toFixed(6)) : value,
  );
};

test('attainment weighs events, and says how much of the window it is about', () => {
  assert.deepEqual(attained([]), [0, false, null, null, null]);
  assert.deepEqual(attained([[MINUTE, 0, 15_000, 0, 0]]), [MINUTE, false, null, null, null]);
  const twoHours = [
    [5 * HOUR, 4 * HOUR, 15_000, 300, 0],
    [HOUR, 0, 15_000, 100, 2],
  ] as const;
  assert.deepEqual(attained(twoHours), [2 * HOUR, false, 99.5, 50, 2]);
  assert.deepEqual(attained(twoHours, { ...WEEK, targetPercent: 99.9 }), [2 * HOUR, false, 99.5, -400, 20]);
  assert.deepEqual(attained(twoHours, { ...WEEK, indicator: { ...custom, good: 'other' } }), [
    0,
    false,
    null,
    null,
    null,
  ]);
});

test('thinned samples weigh as much as others, and those before the window don’t count', () => {
  const spans = [
    [8 * DAY, 7 * DAY, 5 * MINUTE, 100, 100],
    [7 * DAY, DAY, 5 * MINUTE, 100, 0],
    [DAY, 0, 15_000, 100, 3.5],
  ] as const;
  assert.deepEqual(attained(spans, WEEK, NOW - DAY + 1), [7 * DAY, true, 99.5, 50, 3.5]);
});
