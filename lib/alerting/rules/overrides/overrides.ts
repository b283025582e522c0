import { descriptionOf } from '#lib/model/alerts/builtin-rule.ts';
import { RECEIVER_LABEL } from '#lib/model/alerts/receiver-label.ts';
import { OVERRIDE_SOURCES } from '#lib/model/alerts/rule-override.ts';
import type { RuleOverride } from '#lib/model/alerts/rule-override.ts';

import { BUILTIN_RULES, DECLARED_RULES } from '../builtin-rules.ts';
import type { GivenOverride, Rule } from '../rule.ts';
import { followedBy } from './followed.ts';
import { thresholdOf, withThreshold, withTimeLeft } from './threshold.ts';

/** An item of `rule_overrides`. */
export interface FileOverride extends RuleOverride {
  readonly alert: string;
}

/** Whether the alerts of a built-in rule name a cluster or one of its nodes. */
export const isPerCluster = ({ name }: Rule): boolean => DECLARED_RULES.get(name)?.isClusterless !== true;

/** Why an override of the built-in rule with this name couldn't act; null: it can. */
export const overrideProblem = (name: string, { clusters, ...changes }: RuleOverride): string | null => {
  const rule = BUILTIN_RULES.get(name);
  if (rule === undefined) return `no built-in alert is called "${name}"; see docs/reference/alerts.md`;
  if (Object.values(changes).every((value) => value === undefined))
    return 'this override changes nothing; give a duration, threshold, severity or receiver';
  if (changes.threshold !== undefined && thresholdOf(rule.expr) === null)
    return `${name} has no threshold; remove it`;
  return clusters === undefined || isPerCluster(rule)
    ? null
    : `${name} isn’t about a cluster; remove clusters`;
};

/** Labels are templates, so a name with braces is quoted. */
const literal = (text: string): string => (text.includes('{{') ? `{{ ${JSON.stringify(text)} }}` : text);

const exprWith = ({ name, expr }: Rule, threshold: number): string => {
  const { measure, expr: usual = expr } = DECLARED_RULES.get(name) ?? {};
  if (measure === undefined) return withThreshold(expr, threshold);
  return withThreshold(threshold < (thresholdOf(usual)?.value ?? 0) ? measure : usual, threshold);
};

/** A rule with the changes of an override, whichever clusters that names. Its unit tests no longer apply. */
export const overridden = (
  rule: Rule,
  { forMs, threshold, timeLeftSeconds, severity, receiver }: Omit<GivenOverride, 'from'>,
): Rule => ({
  ...rule,
  forMs: forMs ?? rule.forMs,
  expr: withTimeLeft(threshold === undefined ? rule.expr : exprWith(rule, threshold), timeLeftSeconds),
  labels: {
    ...rule.labels,
    ...(severity === undefined ? {} : { severity }),
    ...(receiver === undefined ? {} : { [RECEIVER_LABEL]: literal(receiver) }),
  },
  annotations:
    forMs === undefined
      ? rule.annotations
      : {
          ...rule.annotations,
          description: descriptionOf({
            description: DECLARED_RULES.get(rule.name)?.description ?? '',
            forMs,
          }),
        },
  tests: '',
});

/** The overrides of a built-in rule that aren't edited on its own page. @param edited those that are, by rule */
export const givenOverridesOf = (
  rule: Rule,
  file: readonly FileOverride[],
  edited: (name: string) => readonly RuleOverride[],
): GivenOverride[] => {
  const inFile = (of: string): RuleOverride[] =>
    file.flatMap(({ alert, ...override }) => (alert === of ? override : []));
  const all = (of: string): RuleOverride[] => [...inFile(of), ...edited(of)];
  const changesOf = (override: object): [string, unknown][] =>
    Object.entries(override).filter(([key, value]) => key !== 'clusters' && value !== undefined);
  // What it has itself for all clusters also outranks what it would follow for one of them.
  const own = new Map(all(rule.name).flatMap((each) => (each.clusters === undefined ? changesOf(each) : [])));
  const takes = followedBy(rule);
  const followed = OVERRIDE_SOURCES.flatMap((from) =>
    all(from).flatMap((override): GivenOverride[] => {
      const changes = changesOf(takes[from]?.(override) ?? {}).filter(([key]) => !own.has(key));
      return changes.length === 0
        ? []
        : [{ ...Object.fromEntries(changes), clusters: override.clusters, from }];
    }),
  );
  return [
    ...followed,
    ...inFile(rule.name).map((override): GivenOverride => ({ ...override, from: 'file' })),
  ];
};

/** A built-in rule as it acts on clusters without overrides of their own. */
export const tuned = (
  builtin: Rule,
  givenOverrides: readonly GivenOverride[],
  overrides: readonly RuleOverride[],
): Rule =>
  [...givenOverrides, ...overrides]
    .filter(({ clusters }) => clusters === undefined)
    .reduce(overridden, { ...builtin, givenOverrides, overrides });
