import { hashText } from '#lib/model/alerts/fingerprint.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Rule, RuleDraft, RuleGroup } from '#lib/alerting/rules/rule.ts';

import { budgetOf, DEFAULT_WINDOW_MS, eventsOf } from './objective.ts';
import type { Objective } from './objective.ts';

/** How often the events of an objective are recorded. */
export const RECORD_EVERY_MS = 15_000;

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

/**
 * The alerts for a window of 30 days (Google, "The Site Reliability Workbook", chapter 5, "Multiwindow, Multi-Burn-Rate
 * Alerts"): 2 % of the budget in an hour, 5 % in six hours, 10 % in three days. The short window is a twelfth of the long one.
 */
const ALERTS = [
  {
    name: 'ErrorBudgetFastBurn',
    severity: 'critical',
    forMs: 2 * MINUTE_MS,
    burns: [
      { rate: 14.4, longMs: HOUR_MS },
      { rate: 6, longMs: 6 * HOUR_MS },
    ],
  },
  {
    name: 'ErrorBudgetSlowBurn',
    severity: 'warning',
    forMs: HOUR_MS,
    burns: [{ rate: 1, longMs: 72 * HOUR_MS }],
  },
] as const;

const TOTAL = 'objective:events';
const BAD = 'objective:bad_events';

/** The label `indicator` keeps what was recorded for an earlier indicator of the same objective apart. */
const labelsOf = ({ name, indicator }: Objective) => ({
  objective: name,
  indicator: hashText(
    JSON.stringify(Object.entries(indicator).toSorted(([a], [b]) => a.localeCompare(b))),
  ).slice(0, 8),
});

const selector = (metric: string, objective: Objective): string => {
  const { objective: name, indicator } = labelsOf(objective);
  return `${metric}{objective=${JSON.stringify(name)}, indicator="${indicator}"}`;
};

/** Selectors of the series that the rules of an objective record. */
export const recordedSeries = (objective: Objective): { readonly total: string; readonly bad: string } => ({
  total: selector(TOTAL, objective),
  bad: selector(BAD, objective),
});

/** The long and the short window of a burn rate. They grow with the objective's, so that they stand for the same share of its budget. */
const windowsOf = ({ windowMs }: Objective, longMs: Ms): string[] =>
  [longMs, longMs / 12].map((ms) =>
    formatDuration(Math.round((ms * windowMs) / DEFAULT_WINDOW_MS / MINUTE_MS) * MINUTE_MS),
  );

type Generated = Pick<RuleDraft, 'kind' | 'name' | 'expr' | 'forMs' | 'labels' | 'annotations'>;

const recordingRules = (objective: Objective): Generated[] => {
  const events = eventsOf(objective.indicator);
  const { total, bad } = recordedSeries(objective);
  const windows = new Set(
    ALERTS.flatMap(({ burns }) => burns.flatMap(({ longMs }) => windowsOf(objective, longMs))),
  );
  // `>= 0` drops NaN, which would spoil every sum. Without any good event, there may be no series for them.
  const expressions = [
    [TOTAL, `${events.total} >= 0`],
    [BAD, `clamp_min(sum(${total}) - (${events.good} >= 0 or vector(0)), 0)`],
    ...[...windows].map(
      (window) =>
        [
          `objective:error_ratio:${window}`,
          `sum_over_time(${bad}[${window}]) / (sum_over_time(${total}[${window}]) > 0)`,
        ] as const,
    ),
  ] as const;
  const labels = labelsOf(objective);
  return expressions.map(([name, expr]) => ({
    kind: 'record',
    name,
    expr,
    forMs: 0,
    labels,
    annotations: {},
  }));
};

const alertingRules = (objective: Objective): Generated[] => {
  const { indicator } = objective;
  const cluster = 'cluster' in indicator && indicator.cluster !== '' ? { cluster: indicator.cluster } : {};
  const exceeds = (window: string, rate: number): string =>
    `${selector(`objective:error_ratio:${window}`, objective)} / ${budgetOf(objective)} > ${rate}`;
  return ALERTS.map(({ name, severity, forMs, burns }) => ({
    kind: 'alert',
    name,
    expr: burns
      .map(({ rate, longMs }) =>
        windowsOf(objective, longMs)
          .map((window) => exceeds(window, rate))
          .join(' and '),
      )
      .join('\nor\n'),
    forMs,
    labels: { severity, ...cluster, ...objective.labels },
    annotations: {
      summary:
        '{{ $labels.objective }} uses its error budget {{ printf "%.1f" $value }} times as fast as it can afford.',
      ...objective.annotations,
    },
  }));
};

/** The rules of an objective: they record its events and error ratios, and alert when its budget burns too fast. */
export const objectiveGroup = (objective: Objective): RuleGroup => {
  const place = { source: 'objective', file: null } as const;
  return {
    ...place,
    name: objective.name,
    intervalMs: RECORD_EVERY_MS,
    limit: 0,
    queryOffsetMs: 0,
    labels: {},
    rules: [...recordingRules(objective), ...alertingRules(objective)].map((rule): Rule => ({
      ...rule,
      ...place,
      id: hashText(JSON.stringify(['objective', objective.name, rule.name])),
      group: objective.name,
      keepFiringForMs: 0,
      enabled: true,
      version: 1,
    })),
  };
};
