import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import { judgedShare, LIMIT_METRICS } from '#lib/model/risks/limit.ts';
import type { ResourceId } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

import { tested } from './tested-rule.ts';

type Declared = { readonly name: string; readonly limit: ResourceId; readonly forMs: Ms } & (
  | { readonly usedShare: number }
  | { readonly freeShare: number }
);

/**
 * A system's own name for the warning about one of its limits. It fires when the limit is nearly reached or less than a day
 * away, and the general warnings leave that limit to it.
 */
export const limitRule = ({ name, limit, forMs, ...near }: Declared): BuiltinRule => {
  // Its alerts have had only the labels of their member since before limits had a common record.
  const of = (aggregate: string, series: string): string =>
    `${aggregate} without (resource, part, rule) (${series})`;
  const used = of('max', judgedShare(name));
  const left = of('min', `${LIMIT_METRICS.timeLeft}{rule="${name}"}`);
  const [measure, comparison] =
    'usedShare' in near ? [used, `> ${near.usedShare}`] : [`1 - ${used}`, `< ${near.freeShare}`];
  const seriesOf = (node: string): string =>
    `${LIMIT_METRICS.usedShare}{cluster="main", node="${node}", resource="${limit}", rule="${name}"}`;
  const minutes = forMs / 60_000;
  return tested(
    {
      name,
      limit,
      expr: `${measure} ${comparison} or ${measure} and ${left} < 86400`,
      forMs,
      severity: 'warning',
      summary: '{{ or $labels.node $labels.instance }} is close to a limit.',
      description: 'Alerts ▸ Risks shows its forecast.',
    },
    {
      series: { [seriesOf('main-1')]: '0.95x60', [seriesOf('main-2')]: '0.7x60' },
      quietAt: `${minutes - 1}m`,
      firesAt: `${minutes + 1}m`,
      labels: { cluster: 'main', node: 'main-1' },
    },
  );
};
