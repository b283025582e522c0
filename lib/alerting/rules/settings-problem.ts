import { CRITICAL_HOURS, CRITICAL_THRESHOLD, HOURS, UNIT } from '#lib/model/alerts/rule-annotations.ts';
import { parseHours } from '#lib/model/rules/hours.ts';
import { criticalFault } from '#lib/model/rules/levels.ts';
import type { CriticalFault } from '#lib/model/rules/levels.ts';

import type { RuleDraft } from './rule.ts';

const MAX_UNIT = 50;
const CRITICAL_PROBLEMS: Readonly<Record<CriticalFault, string>> = {
  'no-number': 'must be a number in the unit of the expression, such as 0.95',
  'no-threshold': 'needs an expression that is above or below a plain number, such as load > 5',
  severity: 'needs a lower severity for the rule itself; set severity to warning',
  'not-beyond': 'must be past the threshold of the expression',
};

/** The annotation of a rule that can't act, and how to correct it; null: all can. */
export const settingsProblem = (
  rule: Pick<RuleDraft, 'expr' | 'labels' | 'annotations'>,
): readonly [name: string, message: string] | null => {
  const {
    [HOURS]: hours,
    [CRITICAL_HOURS]: criticalHours,
    [CRITICAL_THRESHOLD]: critical,
    [UNIT]: unit = '',
  } = rule.annotations;
  const fault = criticalFault(rule);
  if (fault !== null) return [CRITICAL_THRESHOLD, CRITICAL_PROBLEMS[fault]];
  if (hours !== undefined && parseHours(hours) === null)
    return [HOURS, 'must be days, times and a time zone, such as Mon-Fri 09:00-17:00 Europe/Berlin'];
  if (
    criticalHours !== undefined &&
    (criticalHours !== 'always' || critical === undefined || hours === undefined)
  )
    return [CRITICAL_HOURS, `can only be always, and needs ${CRITICAL_THRESHOLD} and ${HOURS}`];
  return unit.length > MAX_UNIT
    ? [UNIT, `must be at most ${MAX_UNIT} characters, such as s or decbytes`]
    : null;
};
