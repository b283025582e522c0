import {
  CRITICAL_HOURS,
  CRITICAL_THRESHOLD,
  HOURS,
  MISSING_DATA,
  RESOLVE_WHEN,
} from '../alerts/rule-annotations.ts';
import type { Labels } from '../series/labels.ts';
import { rounded } from '../units/exact.ts';
import { directionOf } from './comparison.ts';
import type { Comparison } from './comparison.ts';
import { quantityOf } from './quantity.ts';

interface Leveled {
  readonly expr: string;
  readonly labels: Labels;
  readonly annotations: Labels;
}

const comparisonOf = (expr: string): Comparison | null => quantityOf({ expr, annotations: {} }).comparison;

/** The resolve condition for a recovery threshold. It includes that value, because a count never gets below 0. */
export const recoveryExpr = ({ query, op }: Pick<Comparison, 'query' | 'op'>, recovery: number): string =>
  `${query} ${directionOf(op) > 0 ? '<=' : '>='} ${recovery}`;

/** The resolve condition of a rule, if it compares the same query with a number in the other direction. */
export const recoveryOf = ({ expr, annotations }: Omit<Leveled, 'labels'>): Comparison | null => {
  const own = comparisonOf(expr);
  const recovery = comparisonOf(annotations[RESOLVE_WHEN] ?? '');
  if (own === null || recovery?.query !== own.query || !Number.isFinite(recovery.threshold)) return null;
  return directionOf(own.op) * directionOf(recovery.op) < 0 ? recovery : null;
};

export type CriticalFault = 'no-number' | 'no-threshold' | 'severity' | 'not-beyond';

/** Why the critical threshold of a rule can't act; null: it can, or there is none. */
export const criticalFault = ({ expr, labels, annotations }: Leveled): CriticalFault | null => {
  const text = annotations[CRITICAL_THRESHOLD];
  if (text === undefined) return null;
  if (text.trim() === '' || !Number.isFinite(Number(text))) return 'no-number';
  const own = comparisonOf(expr);
  if (own === null || directionOf(own.op) === 0 || !Number.isFinite(own.threshold)) return 'no-threshold';
  if (/^(?:critical|page)$|\{\{/i.test(labels.severity ?? '')) return 'severity';
  return directionOf(own.op) * (Number(text) - own.threshold) > 0 ? null : 'not-beyond';
};

/**
 * A rule as it acts past its critical threshold; null: it has none that can act. It recovers as far from that threshold
 * as the rule does from its own, and leaves alerts about missing data to the rule.
 */
export const criticalLevelOf = <Rule extends Leveled>(rule: Rule): Rule | null => {
  if (rule.annotations[CRITICAL_THRESHOLD] === undefined || criticalFault(rule) !== null) return null;
  const {
    [CRITICAL_THRESHOLD]: text,
    [RESOLVE_WHEN]: _resolve,
    [CRITICAL_HOURS]: criticalHours,
    [HOURS]: hours,
    ...others
  } = rule.annotations;
  const [own, recovery, critical] = [comparisonOf(rule.expr), recoveryOf(rule), Number(text)];
  return (
    own && {
      ...rule,
      expr: own.withThreshold(critical),
      labels: { ...rule.labels, severity: 'critical' },
      annotations: {
        ...others,
        ...(others[MISSING_DATA] === 'alert' && { [MISSING_DATA]: 'keep' }),
        ...(recovery && {
          [RESOLVE_WHEN]: recovery.withThreshold(rounded(critical + recovery.threshold - own.threshold)),
        }),
        ...(hours !== undefined && criticalHours !== 'always' && { [HOURS]: hours }),
      },
    }
  );
};

/** The level of a rule that an alert with these labels belongs to. */
export const levelOf = <Rule extends Leveled>(rule: Rule, labels: Labels): Rule =>
  (labels.severity === 'critical' ? criticalLevelOf(rule) : null) ?? rule;
