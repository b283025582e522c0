import { judgedShare, LIMIT_METRICS, LIMIT_PAGE, LIMIT_WARNINGS, RESOURCES } from '#lib/model/risks/limit.ts';
import { tested } from '#lib/systems/tested-rule.ts';

import type { InhibitRule } from '../notify/inhibit.ts';

const [NEAR, APPROACHING] = LIMIT_WARNINGS;
const { usedShare, settledShare, timeLeft } = LIMIT_METRICS;
const SUBJECT = '{{ or $labels.node $labels.instance $labels.cluster $labels.namespace }}';
const labels = { cluster: 'main', node: 'main-1', resource: 'disk' };
const seriesOf = (metric: string, node: string, more = ''): string =>
  `${metric}{cluster="main", node="${node}", resource="disk"${more}}`;

const SPARING_CLIENTS = Object.entries(RESOURCES).flatMap(([id, { sparesClients }]) =>
  sparesClients ? id : [],
);

const WARNING = {
  forMs: 120_000,
  keepFiringForMs: 30_000,
  severity: 'warning',
  description: 'Alerts ▸ Risks shows its forecast.',
} as const;

/** A series with the label `rule` has a warning of its own. Their texts are replaced by those of the risk: see `enrich.ts`. */
export const LIMIT_RULES = [
  tested(
    {
      ...WARNING,
      name: NEAR,
      expr: `(${judgedShare('')}) > 0.9`,
      summary: `${SUBJECT} has nearly reached a limit.`,
    },
    {
      series: {
        [seriesOf(usedShare, 'main-1')]: '0.95x20',
        [seriesOf(usedShare, 'main-2')]: '0.85x20',
        [seriesOf(usedShare, 'main-3', ', rule="Own"')]: '0.95x20',
        [seriesOf(usedShare, 'main-4')]: '0.95x20',
        [seriesOf(settledShare, 'main-4')]: '0.5x20',
      },
      quietAt: '1m',
      firesAt: '3m',
      labels,
    },
  ),
  tested(
    {
      ...WARNING,
      name: APPROACHING,
      expr: `${timeLeft}{rule=""} < 86400`,
      summary: `${SUBJECT} is approaching a limit.`,
    },
    {
      series: {
        [seriesOf(timeLeft, 'main-1')]: '80000x20',
        [seriesOf(timeLeft, 'main-2')]: '90000x20',
        [seriesOf(timeLeft, 'main-3', ', rule="Own"')]: '80000x20',
      },
      quietAt: '1m',
      firesAt: '3m',
      labels,
    },
  ),
  tested(
    {
      ...WARNING,
      name: LIMIT_PAGE,
      expr: `min without (rule) (${timeLeft}{resource!~"${SPARING_CLIENTS.join('|')}"}) < 3600`,
      forMs: 15_000,
      // It outlasts the warnings that it inhibits, which would otherwise be sent after the repair.
      keepFiringForMs: 60_000,
      severity: 'critical',
      summary: `${SUBJECT} is about to reach a limit.`,
    },
    {
      series: {
        [seriesOf(timeLeft, 'main-1', ', rule="Own"')]: '3000x20',
        [seriesOf(timeLeft, 'main-2')]: '4000x20',
        [`${timeLeft}{cluster="main", resource="token"}`]: '3000x20',
      },
      firesAt: '1m',
      labels,
    },
  ),
];

const named = (...names: string[]): InhibitRule['sourceMatchers'] => [
  { name: 'alertname', op: '=~', value: names.join('|') },
];
const SUBJECT_LABELS = ['cluster', 'node', 'instance', 'namespace'];

/**
 * Of the alerts about one limit, only the most urgent is sent.
 * @param own the rules that warn about one resource in place of the general ones
 */
export const limitInhibitions = (
  own: readonly { readonly name: string; readonly limit?: string }[],
): InhibitRule[] => {
  const equal = [...SUBJECT_LABELS, 'resource', 'part'];
  return [
    { sourceMatchers: named(LIMIT_PAGE), targetMatchers: named(NEAR, APPROACHING), equal },
    { sourceMatchers: named(APPROACHING), targetMatchers: named(NEAR), equal },
    ...own.flatMap(({ name, limit }): InhibitRule[] =>
      limit === undefined
        ? []
        : [
            {
              sourceMatchers: [...named(LIMIT_PAGE), { name: 'resource', op: '=', value: limit }],
              targetMatchers: named(name),
              equal: SUBJECT_LABELS,
            },
          ],
    ),
  ];
};
