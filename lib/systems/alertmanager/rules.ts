import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

/** On Alertmanager’s own metrics, if a scrape job reads them. */
export const rules = [
  tested(
    {
      name: 'AlertmanagerFailedToSendAlerts',
      expr: 'sum by (job, instance, integration) (rate(alertmanager_notifications_failed_total[15m])) / sum by (job, instance, integration) (rate(alertmanager_notifications_total[15m])) > 0.01',
      forMs: 5 * MINUTES,
      severity: 'critical',
      summary: '{{ $labels.instance }} can’t deliver all notifications.',
      description:
        '{{ humanizePercentage $value }} of those by {{ $labels.integration }} have failed. Its log says why: often a token has expired, or the receiver limits requests.',
    },
    {
      series: {
        'alertmanager_notifications_failed_total{job="am", instance="am-1:9093", integration="slack"}':
          '0+1x40',
        'alertmanager_notifications_total{job="am", instance="am-1:9093", integration="slack"}': '0+4x40',
        'alertmanager_notifications_failed_total{job="am", instance="am-1:9093", integration="email"}':
          '0x40',
        'alertmanager_notifications_total{job="am", instance="am-1:9093", integration="email"}': '0+4x40',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { job: 'am', instance: 'am-1:9093', integration: 'slack' },
      value: '25%',
    },
  ),
  tested(
    {
      name: 'AlertmanagerFailedReload',
      expr: 'alertmanager_config_last_reload_successful == 0',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary: '{{ $labels.instance }} couldn’t load its new configuration.',
      description:
        'It goes on with the previous one, and can’t start again. `amtool check-config` finds the mistake.',
    },
    {
      series: {
        'alertmanager_config_last_reload_successful{job="am", instance="am-1:9093"}': '1 0x60',
        'alertmanager_config_last_reload_successful{job="am", instance="am-2:9093"}': '1x60',
      },
      quietAt: '10m',
      firesAt: '11m',
      labels: { job: 'am', instance: 'am-1:9093' },
    },
  ),
  tested(
    {
      name: 'AlertmanagerConfigInconsistent',
      isClusterless: true,
      expr: 'count by (job) (count_values by (job) ("hash", alertmanager_config_hash)) > 1',
      forMs: 20 * MINUTES,
      severity: 'warning',
      summary: 'The Alertmanagers of job {{ $labels.job }} have different configurations.',
      description:
        'Which one sends a notification decides who gets it. Give all members the same file, and reload them.',
    },
    {
      series: {
        'alertmanager_config_hash{job="am", instance="am-1:9093"}': '11x100',
        'alertmanager_config_hash{job="am", instance="am-2:9093"}': '12x100',
        'alertmanager_config_hash{job="same", instance="am-3:9093"}': '11x100',
        'alertmanager_config_hash{job="same", instance="am-4:9093"}': '11x100',
      },
      quietAt: '19m',
      firesAt: '21m',
      labels: { job: 'am' },
    },
  ),
];
