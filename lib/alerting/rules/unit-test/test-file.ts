import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { createProblems } from '#lib/alerting/rules/problem.ts';
import type { RuleProblem } from '#lib/alerting/rules/problem.ts';
import { shapeProblems } from '#lib/alerting/rules/rule-keys.ts';
import type { RuleSample } from '#lib/alerting/rules/series.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { readYaml } from '#lib/model/yaml/place.ts';
import type { YamlPath } from '#lib/model/yaml/place.ts';
import { readHistograms } from '#lib/query/promql/histogram-notation.ts';

import { parseMetric, parseValues } from './series-notation.ts';
import type { SeriesValue } from './series-notation.ts';
import { testFileKeys } from './test-keys.ts';
import type { TestKeys } from './test-keys.ts';

export interface ExpectedAlert {
  readonly labels: Labels;
  readonly annotations: Labels;
}

export interface AlertTest {
  readonly at: Ms;
  readonly alert: string;
  readonly expected: readonly ExpectedAlert[];
}

export interface ExprTest {
  readonly at: Ms;
  readonly expr: string;
  readonly expected: readonly RuleSample[];
}

export interface RuleTest {
  readonly name: string;
  readonly intervalMs: Ms;
  /** When the series and the evaluations begin. All other times count from here. */
  readonly startsAt: Ms;
  readonly series: readonly { readonly labels: Labels; readonly values: readonly SeriesValue[] }[];
  readonly alerts: readonly AlertTest[];
  readonly exprs: readonly ExprTest[];
  readonly externalLabels: Labels;
  readonly externalUrl: string;
}

/** A file of rule unit tests (Prometheus documentation, "Unit testing for rules"). */
export interface TestFile {
  /** Glob patterns, relative to the file. */
  readonly ruleFiles: readonly string[];
  readonly evaluationIntervalMs: Ms;
  /** The names of groups in evaluation order. Other groups keep the order of their files. */
  readonly groupOrder: readonly string[];
  /** Whether adjacent float64 values count as equal. */
  readonly fuzzy: boolean;
  readonly tests: readonly RuleTest[];
}

export type TestFileRead =
  | { readonly ok: true; readonly file: TestFile }
  | { readonly ok: false; readonly problems: readonly RuleProblem[] };

const DEFAULT_INTERVAL_MS = 60_000;

type Attempt = <Result>(path: YamlPath, read: () => Result) => Result | null;

const toTest = (
  test: TestKeys,
  path: YamlPath,
  intervalMs: Ms,
  attempt: Attempt,
  readValues: (text: string) => SeriesValue[],
): RuleTest => ({
  name: test.name,
  intervalMs: test.interval === 0 ? intervalMs : test.interval,
  startsAt: test.start_timestamp,
  series: test.input_series.flatMap(({ series, values }, index) => {
    const labels = attempt([...path, 'input_series', index, 'series'], () => parseMetric(series));
    const read = attempt([...path, 'input_series', index, 'values'], () => readValues(values));
    return labels === null || read === null ? [] : [{ labels, values: read }];
  }),
  alerts: test.alert_rule_test.map(({ eval_time, alertname, exp_alerts }) => ({
    at: eval_time,
    alert: alertname,
    expected: exp_alerts.map(({ exp_labels, exp_annotations }) => ({
      labels: { ...exp_labels, alertname },
      annotations: exp_annotations,
    })),
  })),
  exprs: test.promql_expr_test.map(({ eval_time, expr, exp_samples }, index) => ({
    at: eval_time,
    expr,
    expected: exp_samples.flatMap(({ labels, value, histogram }, at) => {
      const place = [...path, 'promql_expr_test', index, 'exp_samples', at];
      const read = attempt([...place, 'labels'], () => parseMetric(labels));
      if (read === null || histogram === '') return read === null ? [] : [{ labels: read, value }];
      const [first] = attempt([...place, 'histogram'], () => readHistograms(histogram, 2)) ?? [];
      return [{ labels: read, value: Number.NaN, histogram: first }];
    }),
  })),
  externalLabels: test.external_labels,
  externalUrl: test.external_url,
});

/** Parses series values and limits their total number in a file. */
const countedValues = (most: number): ((text: string) => SeriesValue[]) => {
  let left = most;
  return (text) => {
    const values = parseValues(text, left);
    left -= values.length;
    return values;
  };
};

const MAX_VALUES = 10_000_000;

/**
 * Reads a file of rule unit tests. Each error has a line and a column.
 * @param maxValues maximum number of values of all series together
 */
export const readTestFile = (text: string, file: string, maxValues = MAX_VALUES): TestFileRead => {
  const yaml = readYaml(text);
  const { problems, report } = createProblems(file, yaml);
  if (problems.length > 0) return { ok: false, problems };
  const parsed = testFileKeys.safeParse(yaml.value || {});
  if (!parsed.success) {
    for (const issue of parsed.error.issues) shapeProblems(issue, report);
    return { ok: false, problems };
  }
  const { evaluation_interval, group_eval_order, rule_files, fuzzy_compare, tests } = parsed.data;
  const attempt: Attempt = (path, read) => {
    try {
      return read();
    } catch (cause) {
      report(path, messageOf(cause));
      return null;
    }
  };
  const evaluationIntervalMs = evaluation_interval === 0 ? DEFAULT_INTERVAL_MS : evaluation_interval;
  const ordered = new Set<string>();
  group_eval_order.forEach((name, index) => {
    if (ordered.has(name))
      report(
        ['group_eval_order', index],
        `group name ${name} is repeated in the evaluation order; remove one`,
      );
    ordered.add(name);
  });
  const readValues = countedValues(maxValues);
  const read = tests.map((test, index) =>
    toTest(test, ['tests', index], evaluationIntervalMs, attempt, readValues),
  );
  if (problems.length > 0) return { ok: false, problems };
  return {
    ok: true,
    file: {
      ruleFiles: rule_files,
      evaluationIntervalMs,
      groupOrder: group_eval_order,
      fuzzy: fuzzy_compare,
      tests: read,
    },
  };
};
