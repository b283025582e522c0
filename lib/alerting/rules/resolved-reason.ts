import { RESOLVED_REASON } from '#lib/model/alerts/rule-annotations.ts';
import { directionOf } from '#lib/model/rules/comparison.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Task } from '#lib/model/task.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';

import type { Templates } from './alerting.ts';
import { declarationOf } from './builtin-rules.ts';
import { presentOf } from './conditions.ts';
import { isRemoved } from './lost-series.ts';
import type { Monitored } from './lost-series.ts';
import { indexOf, seriesLabelsOf } from './missing-samples.ts';
import type { Alert, Rule } from './rule.ts';

/** What tells why an alert has resolved. */
export interface EndFacts {
  /** Evaluates an expression at the time of the rule. */
  readonly query: (expr: string) => Task<readonly VectorSample[]>;
  readonly templates: Templates;
  /** Absent: it isn't known. */
  readonly monitored: Monitored | undefined;
  /** Whether the rule was edited just when it stopped returning the alert. */
  readonly isChanged: (alert: Alert) => boolean;
}

/** The reason if nothing more is known. */
export const ENDED = 'The condition no longer holds.';

/** Only the value of a built-in rule with a threshold says something. The others compare a state with 0 or 1. */
const hasValue = (rule: Rule): boolean => {
  const { comparison } = quantityOf(rule);
  return declarationOf(rule) === undefined || (comparison !== null && directionOf(comparison.op) !== 0);
};

/** Finds the current samples of an alert; null: the rule compares nothing, or they can't be read. */
function* currentOf(rule: Rule, query: EndFacts['query']): Task<ReturnType<typeof indexOf> | null> {
  try {
    const present = hasValue(rule) ? presentOf(rule.expr) : null;
    return present === null ? null : indexOf(yield* query(present));
  } catch {
    return null; // the alert resolves all the same
  }
}

/**
 * The alerts of a rule that have just resolved, each with the reason: its current value, or that its rule was changed, its
 * data has ended or its subject was removed.
 */
export function* withReasons(rule: Rule, resolved: readonly Alert[], facts: EndFacts): Task<Alert[]> {
  const { templates, monitored, isChanged } = facts;
  const current = resolved.length === 0 ? null : yield* currentOf(rule, facts.query);
  const isBuiltin = declarationOf(rule) !== undefined;
  return resolved.map((alert) => {
    const labels = seriesLabelsOf(alert, rule);
    const [sample, other] = current?.(labels) ?? [];
    const value = sample && other === undefined ? templates.valueText?.(rule, sample) : undefined;
    const now = value === undefined ? [] : [`The value is now ${value}.`];
    const withoutValue = (): string => {
      // The labels of a scrape target may mean something else.
      if (isBuiltin && monitored && !('instance' in labels) && isRemoved(alert, monitored))
        return 'It is no longer monitored.';
      // Many series of built-in rules exist only during a fault.
      return isBuiltin || current === null || sample !== undefined ? ENDED : 'Its data has ended.';
    };
    const reason = isChanged(alert)
      ? ['The rule was changed.', ...now].join(' ')
      : (now[0] ?? withoutValue());
    const summary = rule.annotations.summary
      ? null
      : templates.summaryOf?.(rule, { labels, value: Number.NaN }, reason);
    return {
      ...alert,
      annotations: { ...alert.annotations, ...(summary != null && { summary }), [RESOLVED_REASON]: reason },
    };
  });
}
