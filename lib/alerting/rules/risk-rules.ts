import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import { RISK_ALERTS, RISK_METRIC } from '#lib/model/risks/standing.ts';
import type { Ms } from '#lib/model/time.ts';
import { tested } from '#lib/systems/tested-rule.ts';

const MINUTE_MS: Ms = 60_000;

const ruleOf = (
  risk: keyof typeof RISK_ALERTS,
  minutes: number,
  summary: string,
  description: string,
): BuiltinRule =>
  tested(
    {
      name: RISK_ALERTS[risk],
      expr: `max by (cluster, node) (${RISK_METRIC}{risk="${risk}"}) == 1`,
      forMs: minutes * MINUTE_MS,
      keepFiringForMs: MINUTE_MS,
      severity: 'warning',
      summary,
      description,
    },
    {
      series: {
        [`${RISK_METRIC}{cluster="db", node="db-1", risk="${risk}"}`]: '1x60',
        [`${RISK_METRIC}{cluster="db", node="db-2", risk="single-copy"}`]: '1x60',
      },
      quietAt: `${60 * minutes - 15}s`,
      firesAt: `${60 * minutes + 15}s`,
      labels: { cluster: 'db', node: 'db-1' },
    },
  );

/** The warnings of standing risks that members report. */
export const RISK_RULES: readonly BuiltinRule[] = [
  ruleOf(
    'inactive-slot',
    1,
    'An inactive replication slot is filling the disk of {{ $labels.node }}.',
    'It holds more WAL than `max_wal_size`, and nothing limits that. Start its consumer, or drop the slot.',
  ),
  ruleOf(
    'failing-archive',
    10,
    '{{ $labels.node }} fails to archive its WAL.',
    'The WAL stays on its disk, and backups lack it. The log of PostgreSQL has the error.',
  ),
];
