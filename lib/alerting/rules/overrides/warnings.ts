import { message } from '#lib/messages/message.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Text } from '#lib/model/text.ts';

import { BUILTIN_RULES } from '../builtin-rules.ts';
import type { Rule } from '../rule.ts';
import { overrideProblem } from './overrides.ts';
import { thresholdOf } from './threshold.ts';

interface Names {
  has(name: string): boolean;
}

/** A few seconds that are a hundred times off the rule's own threshold were probably meant as days or milliseconds. */
const unlikelyThreshold = (name: string, seconds = 0): Text[] => {
  const rule = BUILTIN_RULES.get(name);
  if (rule === undefined || seconds < 1 || seconds >= 1000 || quantityOf(rule).unit !== 's') return [];
  const usual = thresholdOf(rule.expr)?.value ?? seconds;
  return Math.max(usual / seconds, seconds / usual) > 100
    ? [message('rule.unlikely-threshold', { givenMs: seconds * 1000, usualMs: usual * 1000 })]
    : [];
};

/** What keeps the overrides of a rule from acting. Clusters and receivers come and go, and upgrades change rules. */
export const overrideWarnings = (
  { name, givenOverrides = [], overrides = [] }: Rule,
  clusters: Names,
  receivers: Names,
): Text[] =>
  [...givenOverrides.filter(({ from }) => from === 'file'), ...overrides].flatMap((override) => {
    const { receiver, clusters: named = [] } = override;
    const error = overrideProblem(name, override);
    return [
      ...named.filter((id) => !clusters.has(id)).map((id) => message('rule.unknown-cluster', { name: id })),
      ...(receiver === undefined || receivers.has(receiver)
        ? []
        : [message('rule.unknown-receiver', { name: receiver })]),
      ...unlikelyThreshold(name, override.threshold),
      ...(error === null ? [] : [message('rule.outdated-override', { error })]),
    ];
  });
