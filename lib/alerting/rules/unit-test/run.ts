import { labelsKey } from '#lib/model/series/labels.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { runSync } from '#lib/model/task.ts';
import { evaluateGroup } from '#lib/alerting/rules/group.ts';
import type { GroupSurroundings, QueryFunc, RuleState } from '#lib/alerting/rules/group.ts';
import type { RuleGroup } from '#lib/alerting/rules/rule.ts';
import { vectorOf } from '#lib/alerting/rules/series.ts';
import { createTemplates } from '#lib/alerting/rules/template/alert-template.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { alertLines, alertsText, sameAlerts, sameSamples, sampleLines, samplesText } from './compare.ts';
import type { AlertTest, ExpectedAlert, ExprTest, RuleTest, TestFile } from './test-file.ts';
import { createTestSamples } from './test-samples.ts';
import type { TestSamples } from './test-samples.ts';

/** A failed expectation with the expected and actual values. Errors have neither. */
export interface TestFailure {
  /** What failed: an alert, an expression, or a rule that could not be evaluated. `subject` is its name or text. */
  readonly what: 'alert' | 'expr' | 'rule';
  readonly subject: string;
  readonly at: Ms;
  readonly expected: readonly string[];
  readonly got: readonly string[];
  readonly error: string | null;
  /** In the format of `promtool test rules`. */
  readonly text: string;
}

/** The result of one test of a file. */
export interface TestOutcome {
  readonly name: string;
  /** Empty if the test passed. */
  readonly failures: readonly TestFailure[];
}

export const failureText = ({ text }: TestFailure): string => text;

const evaluator = (samples: TestSamples): QueryFunc => {
  const parsed = new Map<string, Expr>();
  return (text, at) => {
    const expr = parsed.get(text) ?? parsePromql(text);
    parsed.set(text, expr);
    return instantQuery(expr, samples, at);
  };
};

const load = (test: RuleTest): TestSamples => {
  const samples = createTestSamples();
  // As in promtool, the last entry of a series replaces the others.
  const series = new Map(test.series.map((each) => [labelsKey(each.labels), each]));
  for (const { labels, values } of series.values())
    samples.plan(
      labels,
      values.flatMap((value, index) => {
        if (value === null) return [];
        const at = test.startsAt + index * test.intervalMs;
        if (typeof value === 'object') return [{ at, value: Number.NaN, histogram: value, stale: false }];
        const stale = value === 'stale';
        return [{ at, value: stale ? Number.NaN : value, stale }];
      }),
    );
  return samples;
};

const surroundings = (test: RuleTest, samples: TestSamples, query: QueryFunc): GroupSurroundings => ({
  query,
  write: (_rule, made, ended, at) => {
    const errors = made.map(({ labels, value, histogram }) =>
      samples.append(labels, { at, value, histogram, stale: false }),
    );
    for (const labels of ended) samples.append(labels, { at, value: Number.NaN, stale: true });
    const wrong = errors.find((error) => error !== null);
    if (wrong !== undefined && wrong !== null) throw new Error(wrong);
  },
  mono: () => 0,
  templates: createTemplates({
    externalLabels: test.externalLabels,
    externalUrl: test.externalUrl,
    *query(expr, at) {
      return vectorOf(yield* query(expr, at));
    },
  }),
});

type States = ReadonlyMap<RuleGroup, ReadonlyMap<string, RuleState>>;

const firing = (states: States, alert: string): ExpectedAlert[] =>
  [...states].flatMap(([group, rules]) =>
    group.rules
      .filter((rule) => rule.kind === 'alert' && rule.name === alert)
      .flatMap((rule) => [...(rules.get(rule.id)?.alerts.values() ?? [])])
      .filter(({ state }) => state === 'firing')
      .map(({ labels, annotations }) => ({ labels, annotations })),
  );

const checkAlert = (test: RuleTest, { at, alert, expected }: AlertTest, states: States): TestFailure[] => {
  const got = firing(states, alert);
  if (sameAlerts(expected, got)) return [];
  const name = test.name === '' ? '' : `    name: ${test.name},\n`;
  return [
    {
      what: 'alert',
      subject: alert,
      at,
      expected: alertLines(expected),
      got: alertLines(got),
      error: null,
      text: `${name}    alertname: ${alert}, time: ${formatDuration(at)}, \n        exp:${alertsText(expected)}, \n        got:${alertsText(got)}`,
    },
  ];
};

const checkExpr = (
  { startsAt }: RuleTest,
  { at, expr, expected }: ExprTest,
  query: QueryFunc,
  fuzzy: boolean,
): TestFailure[] => {
  const failure = {
    what: 'expr',
    subject: expr,
    at,
    expected: sampleLines(expected),
    got: [],
    error: null,
  } as const;
  const head = `    expr: ${JSON.stringify(expr)}, time: ${formatDuration(at)},`;
  try {
    const got = vectorOf(runSync(query(expr, startsAt + at)));
    if (sameSamples(expected, got, fuzzy)) return [];
    const text = `${head}\n        exp: ${samplesText(expected)}\n        got: ${samplesText(got)}`;
    return [{ ...failure, got: sampleLines(got), text }];
  } catch (cause) {
    const error = messageOf(cause);
    return [{ ...failure, error, text: `${head} err: ${error}` }];
  }
};

const evaluationErrors = (states: States, at: Ms): TestFailure[] =>
  [...states].flatMap(([group, rules]) =>
    group.rules.flatMap((rule) => {
      const error = rules.get(rule.id)?.error ?? null;
      if (error === null) return [];
      const text = `    rule: ${rule.name}, time: ${formatDuration(at)}, err: ${error}`;
      return [{ what: 'rule' as const, subject: rule.name, at, expected: [], got: [], error, text }];
    }),
  );

/** The last timestamp that a test checks. */
const endOf = ({ alerts, exprs }: RuleTest): Ms =>
  Math.max(0, ...alerts.map(({ at }) => at), ...exprs.map(({ at }) => at));

const runTest = (
  test: RuleTest,
  groups: readonly RuleGroup[],
  { evaluationIntervalMs, fuzzy }: TestFile,
): TestFailure[] => {
  const samples = load(test);
  const query = evaluator(samples);
  const around = surroundings(test, samples, query);
  const end = endOf(test);
  const states = new Map<RuleGroup, ReadonlyMap<string, RuleState>>(
    groups.map((group) => [group, new Map()]),
  );
  const failures: TestFailure[] = [];
  for (let at = 0; at <= end; at += evaluationIntervalMs) {
    const now = test.startsAt + at;
    samples.advance(now);
    for (const group of groups)
      states.set(group, runSync(evaluateGroup(group, now, states.get(group) ?? new Map(), around)).rules);
    const errors = evaluationErrors(states, at);
    if (errors.length > 0) return [...failures, ...errors];
    for (const expected of test.alerts.filter((one) => one.at >= at && one.at < at + evaluationIntervalMs))
      failures.push(...checkAlert(test, expected, states));
  }
  return [...failures, ...test.exprs.flatMap((one) => checkExpr(test, one, query, fuzzy))];
};

const inOrder = (groups: readonly RuleGroup[], order: readonly string[]): RuleGroup[] =>
  groups.toSorted((a, b) => Math.max(0, order.indexOf(a.name)) - Math.max(0, order.indexOf(b.name)));

/**
 * Runs the tests of a file against rules, like `promtool test rules`: every group is evaluated at the evaluation
 * interval of the file, regardless of its own interval.
 * @param groups the groups of the rule files that the test file names
 * @param maxSteps maximum number of evaluations of all tests together
 * @throws Error if there are more
 */
export const runTestFile = (
  file: TestFile,
  groups: readonly RuleGroup[],
  maxSteps = Number.POSITIVE_INFINITY,
): TestOutcome[] => {
  const steps = file.tests.reduce((sum, test) => sum + endOf(test) / file.evaluationIntervalMs + 1, 0);
  if (steps > maxSteps)
    throw new Error(
      `the tests are more than ${maxSteps} evaluations; make eval_time shorter or evaluation_interval longer`,
    );
  const ordered = inOrder(groups, file.groupOrder);
  return file.tests.map((test) => ({ name: test.name, failures: runTest(test, ordered, file) }));
};
