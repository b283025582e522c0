import { FAILING_SHARE, SERVICE_ALERT, SERVICE_METRICS } from '#lib/model/service.ts';
import { tested } from '#lib/systems/tested-rule.ts';

export const SERVICE_RULES = [
  tested(
    {
      name: SERVICE_ALERT,
      expr: `${SERVICE_METRICS.caused} > ${FAILING_SHARE}`,
      // The proxies along a chain of calls are scraped at different times.
      forMs: 60_000,
      keepFiringForMs: 60_000,
      missingData: 'keep',
      severity: 'critical',
      summary: 'Calls to {{ $labels.service }} are failing.',
      description: 'The page of {{ $labels.service }} shows its errors and its callers.',
    },
    {
      series: {
        [`${SERVICE_METRICS.caused}{service="shop/cart"}`]: '0.5x20',
        [`${SERVICE_METRICS.caused}{service="shop/web"}`]: '0.01x20',
      },
      quietAt: '45s',
      firesAt: '2m',
      labels: { service: 'shop/cart' },
    },
  ),
];
