import { message } from '#lib/messages/message.ts';
import { PROBE_ALERT } from '#lib/model/probes.ts';
import { isWell, STATUSES, withAlerts } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';
import type { CriticalDto } from '#lib/status/critical-schema.ts';

import type { Headline } from './headline.ts';

type Mark = Headline['mark'];

export const NOTHING_CRITICAL: CriticalDto = { count: 0, alerts: [], probes: [] };
export const UNREAD_CRITICAL: CriticalDto = { ...NOTHING_CRITICAL, unread: 'alerts' };

const OUTAGES: ReadonlySet<Mark> = new Set(['lost', 'partly-lost', 'down', 'cut-off', 'critical']);

const alertsSentence = ({ count, alerts: [first] }: CriticalDto): Text[] => {
  if (first === undefined) return [];
  if (count > 1) return [message('alerts.critical-fire', { critical: count })];
  const { rule, subject } = first;
  return [
    subject === null ? message('critical.alert', { rule }) : message('critical.alert-of', { rule, subject }),
  ];
};

/** Nothing once their alerts say it. */
export const probesSentence = ({ alerts, probes }: CriticalDto): Text[] => {
  const [first] = probes;
  if (first === undefined || alerts.some(({ rule }) => rule === PROBE_ALERT)) return [];
  const others = probes.reduce((sum, { count }) => sum + count, -1);
  return [message('critical.probes', { target: first.target, others })];
};

/**
 * The title that takes the place of a headline; null: that stays. An outage stays first, and so does the fault whose
 * incident has all the alerts.
 */
export const criticalTitle = (mark: Mark, critical: CriticalDto): Text | null => {
  const isExplained =
    !isWell(mark) && mark !== 'maintenance' && critical.alerts.every(({ incident }) => incident !== null);
  if (OUTAGES.has(mark) || isExplained) return null;
  const { unread } = critical;
  const doubt = unread !== undefined && isWell(mark) ? message('critical.unread', { unread }) : null;
  return [...alertsSentence(critical), ...probesSentence(critical)][0] ?? doubt;
};

/** The mark of a headline with what is critical. For one subject, that is its status. */
export const criticalMark = (mark: Mark, { count, probes, unread }: CriticalDto): Mark => {
  const isCritical = count + probes.length > 0;
  if (!isCritical) return unread !== undefined && isWell(mark) ? 'unknown' : mark;
  const own = STATUSES.find((status) => status === mark);
  return own === undefined ? 'critical' : withAlerts(own, isCritical).status;
};

/** The headline of a panel with what is critical. It has the names of alerts, but not their texts, which may be private. */
export const withCritical = (headline: Headline, critical: CriticalDto): Headline => {
  const said = [...alertsSentence(critical), ...probesSentence(critical)];
  const names = [...headline.names, ...critical.alerts.flatMap(({ subject }) => subject ?? [])];
  const title = criticalTitle(headline.mark, critical);
  const mark = criticalMark(headline.mark, critical);
  if (title === null) return { ...headline, mark, cause: [...headline.cause, ...said], names };
  const each = (critical.count > 1 ? critical.alerts : []).map(({ rule, subject }) =>
    subject === null ? message('alert.firing', { rule }) : message('alert.firing.of', { rule, subject }),
  );
  const verdict = isWell(headline.mark) ? [] : [headline.title, ...headline.cause];
  return { mark, title, cause: [...each, ...said.slice(1), ...verdict], names };
};
