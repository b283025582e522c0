import { generalOf } from '#lib/model/alerts/general-alerts.ts';
import type { RuleOverride } from '#lib/model/alerts/rule-override.ts';
import { LIMIT_WARNINGS } from '#lib/model/risks/limit.ts';
import { comparisonIn, isLimitWarning } from '#lib/model/rules/comparison.ts';
import { rounded } from '#lib/model/units/exact.ts';

import type { GivenOverride, Rule } from '../rule.ts';
import { thresholdOf } from './threshold.ts';

const [NEAR, APPROACHING] = LIMIT_WARNINGS;

/** What a rule takes from each override of others, by their names. They apply in the order of `OVERRIDE_SOURCES`. */
type Followed = Readonly<Record<string, (override: RuleOverride) => Omit<GivenOverride, 'from'>>>;

/** The built-in rules whose overrides also apply to this one. */
export const followedBy = ({ name, expr, forMs: usualMs }: Rule): Followed => {
  // Whoever tolerates a short outage of a node doesn't want these warnings about the same outage.
  if (name === 'NodeSuspect' || name === 'QuorumAtRisk')
    return { NodeDown: ({ forMs }) => (forMs === undefined ? {} : { forMs: Math.max(usualMs, forMs) }) };
  // These warn weeks ahead. What is meant for a limit that is days away must not delay them, or make them page.
  if (name === 'CertificateExpiring' || name === 'CockroachDBCertificateExpiresSoon')
    return {
      [APPROACHING]: ({ threshold = 0 }) =>
        threshold > (thresholdOf(expr)?.value ?? 0) ? { threshold } : {},
    };
  if (isLimitWarning(expr) && !LIMIT_WARNINGS.some((each) => each === name)) {
    const isOfFree = comparisonIn(expr)?.op === '<';
    return {
      [NEAR]: ({ threshold, ...rest }) => ({
        ...rest,
        threshold: threshold !== undefined && isOfFree ? rounded(1 - threshold) : threshold,
      }),
      [APPROACHING]: ({ threshold, ...rest }) => ({ ...rest, timeLeftSeconds: threshold }),
    };
  }
  const general = generalOf(name);
  return general === undefined ? {} : { [general]: (override) => override };
};
