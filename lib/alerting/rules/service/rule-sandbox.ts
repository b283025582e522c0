import { convertGrafanaRules } from '#lib/alerting/grafana/convert.ts';
import type { Converted } from '#lib/alerting/grafana/convert.ts';
import { objectiveGroup } from '#lib/alerting/objectives/objective-rules.ts';
import type { Objective } from '#lib/alerting/objectives/objective.ts';
import { message } from '#lib/messages/message.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { readYaml } from '#lib/model/yaml/place.ts';
import { parsePromql, PromqlError } from '#lib/query/promql/promql.ts';

import { checkExpr, checkVectorExpr } from '../expr.ts';
import { readRuleFile, withoutRules } from '../file.ts';
import type { RulesRead } from '../file.ts';
import { ruleProblemText } from '../problem.ts';
import type { RuleProblem } from '../problem.ts';
import type { RuleDraft, RuleGroup } from '../rule.ts';
import { toYaml } from '../to-yaml.ts';
import { runTestFile } from '../unit-test/run.ts';
import type { TestOutcome } from '../unit-test/run.ts';
import { readTestFile } from '../unit-test/test-file.ts';
import type { TestFile } from '../unit-test/test-file.ts';
import { groupWith, UI_SETTINGS } from './rule-groups.ts';

/** An error in a draft, and the field that contains it. */
export interface DraftProblem {
  readonly field: 'expr' | 'tests' | 'indicator.good' | 'indicator.total' | undefined;
  readonly message: string;
  readonly place: { readonly line: number; readonly column: number } | undefined;
}

/** Maximum number of values in all series of a draft's unit tests. */
const MAX_VALUES = 200_000;
const MAX_STEPS = 20_000;

const testsProblem = (problems: readonly RuleProblem[]): DraftProblem => ({
  field: 'tests',
  message: problems.map(ruleProblemText).join('\n'),
  place: problems[0],
});

const exprProblem = (expr: string): DraftProblem | null => {
  try {
    parsePromql(expr);
    return null;
  } catch (cause) {
    if (cause instanceof PromqlError) {
      const { line, column } = cause;
      return { field: 'expr', message: `parse error: ${cause.message}`, place: { line, column } };
    }
    throw cause;
  }
};

const runTests = (file: TestFile, group: RuleGroup): readonly TestOutcome[] | DraftProblem => {
  try {
    return runTestFile(file, [group], MAX_STEPS);
  } catch (cause) {
    return { field: 'tests', message: messageOf(cause), place: undefined };
  }
};

/** The settings of groups that don't say them. */
export interface GroupDefaults {
  readonly intervalMs: Ms;
  readonly queryOffsetMs: Ms;
}

/** The operations on rules from users and files that run in a sandbox. */
export const ruleSandbox = {
  /**
   * Reads a rule file.
   * @param file its name; null: a user sent the text
   */
  read: (
    text: string,
    file: string | null,
    { intervalMs, queryOffsetMs }: GroupDefaults = UI_SETTINGS,
  ): RulesRead =>
    readRuleFile(text, file ?? 'rules', {
      source: file === null ? 'ui' : 'file',
      intervalMs,
      queryOffsetMs,
      checkExpr,
    }),

  /** Reads a single group, as the ruler API gets it. */
  readGroup: (text: string, defaults: GroupDefaults): RulesRead =>
    readRuleFile(text, 'rules', { ...defaults, source: 'ui', checkExpr, isGroup: true }),

  /** Reads a rule file, or converts an export of Grafana. A text without rules is an error. */
  readImport: (text: string): RulesRead | { readonly converted: readonly Converted[] } => {
    const yaml = text.includes('apiVersion') ? readYaml(text) : null;
    const converted = yaml?.errors.length === 0 ? convertGrafanaRules(yaml.value) : null;
    if (converted?.length === 0) return withoutRules('rules');
    if (converted === null) {
      const read = ruleSandbox.read(text, null);
      return read.ok && read.groups.every(({ rules }) => rules.length === 0) ? withoutRules('rules') : read;
    }
    return {
      converted: converted.map((rule) => {
        const error = rule.draft === null ? undefined : ruleSandbox.check(rule.draft)?.message;
        return error === undefined
          ? rule
          : { ...rule, draft: null, notes: [message('rule-import.invalid', { error })] };
      }),
    };
  },

  /** The rules of an objective as a rule file, if they are valid. */
  renderObjective: (objective: Objective): string | DraftProblem => {
    const { indicator } = objective;
    for (const part of ['good', 'total'] as const) {
      const error = indicator.kind === 'custom' ? checkVectorExpr(indicator[part]) : null;
      if (error !== null)
        return { field: `indicator.${part}`, message: `${part}: ${error}`, place: undefined };
    }
    const yaml = toYaml([objectiveGroup(objective)]);
    const read = ruleSandbox.read(yaml, null);
    const [first] = read.ok ? [] : read.problems;
    return first === undefined ? yaml : { field: undefined, message: first.message, place: undefined };
  },

  /** Checks that a draft is valid in a rule file, and its unit tests in a test file. */
  check: (draft: RuleDraft): DraftProblem | null => {
    const wrongExpr = exprProblem(draft.expr);
    if (wrongExpr !== null) return wrongExpr;
    const read = ruleSandbox.read(
      toYaml([groupWith([], UI_SETTINGS, { ...draft, enabled: true }, null)]),
      null,
    );
    const [first] = read.ok ? [] : read.problems;
    if (first !== undefined) return { field: undefined, message: first.message, place: undefined };
    if (draft.tests === undefined || draft.tests === '') return null;
    const tests = readTestFile(draft.tests, 'tests', MAX_VALUES);
    return tests.ok ? null : testsProblem(tests.problems);
  },

  /** Runs unit tests against a group. */
  test: (tests: string, group: RuleGroup): readonly TestOutcome[] | DraftProblem => {
    const read = readTestFile(tests, 'tests', MAX_VALUES);
    return read.ok ? runTests(read.file, group) : testsProblem(read.problems);
  },
};
export type RuleSandbox = typeof ruleSandbox;
