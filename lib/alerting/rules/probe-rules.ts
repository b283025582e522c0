import { FAILING_PROBES, PROBE_ALERT } from '#lib/model/probes.ts';
import { tested } from '#lib/systems/tested-rule.ts';

export const PROBE_RULES = [
  tested(
    {
      name: PROBE_ALERT,
      expr: FAILING_PROBES,
      forMs: 60_000,
      severity: 'critical',
      summary: 'The probe of {{ $labels.instance }} is failing.',
      description: 'The blackbox exporter of job {{ $labels.job }} has reported a failure for {for}.',
    },
    {
      series: {
        'probe_success{job="web", instance="https://shop.example"}': '0x20',
        'probe_success{job="web", instance="https://blog.example"}': '1 0 1x18',
      },
      quietAt: '45s',
      firesAt: '2m',
      labels: { job: 'web', instance: 'https://shop.example' },
    },
  ),
];
