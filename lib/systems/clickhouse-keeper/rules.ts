import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'ClickHouseKeeperOutstandingRequests',
    per: 'node',
    measure: 'quorate_clickhouse_keeper_outstanding_requests > 100',
    forMs: 5 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.node }} has too many requests in its queue.',
    description:
      '{{ $value }} requests have been waiting for {for}, so replicated tables are slow to accept data. Check the disk of {{ $labels.node }}, and insert larger batches less often.',
  }),
];
