import type { LabelMatcher } from '#lib/alerting/notify/matcher.ts';
import { silenceState } from '#lib/alerting/silences/silence.ts';
import type { Silence } from '#lib/alerting/silences/silence.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import { LIMIT_PAGE } from '#lib/model/risks/limit.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';
import type { Ms } from '#lib/model/time.ts';

import { alertsByLimit } from './limit-alerts.ts';
import { isNear, riskOfLimit } from './limit-risks.ts';
import type { Limit } from './limits.ts';
import type { Risk } from './risk.ts';

export interface ListedRisk extends Risk {
  readonly severity: AlertStatus['severity'];
  /** The silence by which it is accepted; null: it is open. */
  readonly acceptance: Silence | null;
}

const WORST_FIRST = ['critical', 'warning', 'info'] as const;

/**
 * A risk is accepted by a silence with exactly these matchers, which mutes its warnings but not its page. So acceptances are
 * stored, audited and ended like any other silence.
 */
export const matchersOf = ({ names, labels }: Risk['warnings']): LabelMatcher[] => [
  ...(names.length === 0 ? [] : [{ name: 'alertname', op: '=~', value: names.join('|') } as const]),
  ...Object.entries(labels).map(([name, value]) => ({ name, op: '=', value }) as const),
];

const keyOf = (matchers: readonly LabelMatcher[]): string => matchers.map(matcherText).sort().join();

/** Smaller is more urgent. */
const urgencyOf = ({ acceptance, severity, limit }: ListedRisk): number[] => [
  Number(acceptance !== null),
  Number(severity !== 'critical'),
  limit?.forecast?.fullAt ?? Number.MAX_SAFE_INTEGER,
  WORST_FIRST.indexOf(severity),
  -(limit?.usedShare ?? -1),
];

const byUrgency = (a: ListedRisk, b: ListedRisk): number => {
  const others = urgencyOf(b);
  return (
    urgencyOf(a)
      .map((value, i) => value - (others[i] ?? 0))
      .find((difference) => difference !== 0) ?? 0
  );
};

/** All risks with their alerts and acceptances, the most urgent first. */
export const listRisks = (
  {
    limits,
    standing,
    silences,
  }: { limits: readonly Limit[]; standing: readonly Risk[]; silences: readonly Silence[] },
  projection: Pick<Projection, 'alerts' | 'clusters' | 'nodes'>,
  now: Ms,
): ListedRisk[] => {
  const firing = alertsByLimit(
    limits,
    // An alert keeps firing for a moment after the repair.
    [...projection.alerts.values()].filter(
      ({ state, keptSince }) => state !== 'pending' && keptSince == null,
    ),
  );
  const accepted = new Map(
    silences
      .filter((each) => silenceState(each, now) === 'active')
      .map((each) => [keyOf(each.matchers), each]),
  );
  const listed = (risk: Risk, alerts: readonly AlertStatus[]): ListedRisk => {
    const severity = WORST_FIRST.find((each) => alerts.some((alert) => alert.severity === each)) ?? 'info';
    const isPaging = alerts.some(({ rule }) => rule === LIMIT_PAGE);
    const acceptance = isPaging ? null : (accepted.get(keyOf(matchersOf(risk.warnings))) ?? null);
    return { ...risk, severity, acceptance };
  };
  const ofLimits = limits.flatMap((limit) => {
    const alerts = firing.get(limit.reading.key) ?? [];
    return alerts.length > 0 || isNear(limit, now) ? listed(riskOfLimit(limit, projection, now), alerts) : [];
  });
  return [...ofLimits, ...standing.map((risk) => listed(risk, []))].sort(byUrgency);
};
