import { replaced, selectorsIn, selectorText } from '#lib/model/rules/selectors.ts';
import type { WrittenSelector } from '#lib/model/rules/selectors.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Panel, Query, Variable } from './dashboard.ts';
import { durationOf, scrapeIntervalOf } from './questions.ts';
import type { Scope } from './questions.ts';
import { builtIns, chosenOf, fillVariables } from './variables.ts';
import type { Choices } from './variables.ts';
import { Withheld } from './withheld.ts';

/** What a rule takes from a dashboard. The time and the range on the screen are no part of it. */
export interface RuleScope extends Pick<Scope, 'choices' | 'scrapeMs'> {
  readonly variables: readonly Variable[];
}

const WINDOW_MS: Ms = 300_000;
const RANGE_MS: Ms = 3_600_000;

/** The values of the variables that depend on the range. `$__from` and `$__to` have none. */
const fixedChoices = (choices: Choices, windowMs: Ms, rangeMs: Ms): Choices => {
  const { __from: _from, __to: _to, ...others } = builtIns({ from: 0, to: rangeMs, stepMs: windowMs }, 0);
  const window = chosenOf(formatDuration(windowMs));
  const own = Object.entries(choices).map(
    ([name, chosen]) => [name, chosen.isAuto ? window : chosen] as const,
  );
  return { ...others, ...Object.fromEntries(own) };
};

/** Marks where all values of a variable are meant, while the others are filled in. */
const markOf = (name: string): string => `__all_of_${name}__`;

/** Of the variables whose choice is all values of a label, the label and its selector. */
const openEnded = ({ variables, choices }: RuleScope) =>
  variables.flatMap(({ name, from, regex }) =>
    from !== null && regex === undefined && choices[name]?.isAll && choices[name].allValue === undefined
      ? { name, ...from }
      : [],
  );

/** A selector for any value of a label that `source` has. `join` follows its vector. */
const widened = (
  { metric, matchers }: WrittenSelector,
  label: string,
  source: string,
): { readonly added: readonly { readonly text: string }[]; readonly join: string } => {
  const [first, second] = selectorsIn(source);
  const added = (first?.matchers ?? []).filter(({ text }) => !matchers.some((each) => each.text === text));
  if (second === undefined && added.length === 0) return { added, join: '' };
  // `up` must outlast the other series of its target.
  const isAlike = second === undefined && (metric === first?.metric || metric === 'up');
  return isAlike ? { added, join: '' } : { added: [], join: ` and on (${label}) ${source}` };
};

/** Fills in the variables. All values of a label are also those that come later. */
const filled = (expr: string, scope: RuleScope): string => {
  const all = openEnded(scope);
  const marks = all.map(({ name }) => [name, { options: [], allValue: markOf(name) }] as const);
  const marked = fillVariables(expr, { ...scope.choices, ...Object.fromEntries(marks) });
  const edits = selectorsIn(marked).flatMap((selector) => {
    const own = selector.matchers.map((matcher) => {
      const variable = all.find(({ name }) => matcher.op === '=~' && matcher.value === markOf(name));
      return variable?.label === matcher.name
        ? { ...matcher, text: `${matcher.name}=~".+"`, variable }
        : matcher;
    });
    const parts = own.flatMap((each) => {
      if (!('variable' in each)) return [];
      const variables = scope.variables.filter(({ name }) => name !== each.variable.name);
      return widened(
        { ...selector, matchers: own },
        each.name,
        filled(each.variable.selector, { ...scope, variables }),
      );
    });
    if (parts.length === 0) return [];
    const { from, to, metric, vector } = selector;
    const text = selectorText(metric, [...own, ...parts.flatMap(({ added }) => added)]);
    const whole = marked.slice(vector.from, from) + text + marked.slice(to, vector.to);
    const joins = parts.map(({ join }) => join).join('');
    return { ...vector, text: joins === '' ? whole : `(${whole}${joins})` };
  });
  const result = replaced(marked, edits);
  // A variable that is used in any other way stands for the values that it has now.
  const listed = all.find(({ name }) => result.includes(markOf(name)));
  return listed === undefined
    ? result
    : filled(expr, { ...scope, variables: scope.variables.filter(({ name }) => name !== listed.name) });
};

/** The query of a panel as a rule evaluates it, the same at any zoom; null: it needs the range on the screen. */
export const ruleQueryOf = (panel: Panel, query: Query, scope: RuleScope): string | null => {
  try {
    const usual = fixedChoices(scope.choices, WINDOW_MS, RANGE_MS);
    const scrapeMs = scrapeIntervalOf(fillVariables(query.expr, usual), scope.scrapeMs);
    const windowMs = Math.max(WINDOW_MS, 4 * Math.max(scrapeMs, durationOf(query.minStep, usual)));
    const choices = fixedChoices(scope.choices, windowMs, durationOf(panel.range, usual) || RANGE_MS);
    return filled(query.expr, { ...scope, choices });
  } catch (cause) {
    if (cause instanceof Withheld) return null;
    throw cause;
  }
};
