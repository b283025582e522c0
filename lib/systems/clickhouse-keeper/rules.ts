import { tested } from '../tested-rule.ts';

export const rules = [
  tested(
    {
      name: 'ClickHouseKeeperOutstandingRequests',
      expr: 'quorate_clickhouse_keeper_outstanding_requests > 100',
      forMs: 300_000,
      severity: 'warning',
      summary: '{{ $labels.node }} has too many requests in its queue.',
      description:
        '{{ $value }} requests have been waiting for {for}, so replicated tables are slow to accept data. Check the disk of {{ $labels.node }}, and insert larger batches less often.',
    },
    {
      series: {
        'quorate_clickhouse_keeper_outstanding_requests{cluster="keeper", node="k-1"}': '250x40',
        'quorate_clickhouse_keeper_outstanding_requests{cluster="keeper", node="k-2"}': '12x40',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { cluster: 'keeper', node: 'k-1' },
      value: '250',
    },
  ),
];
