import { MINUTES, systemRule } from '../system-rule.ts';

/** On Alertmanager’s own metrics, if a scrape job reads them. */
export const rules = [
  systemRule({
    name: 'AlertmanagerFailedToSendAlerts',
    per: 'instance',
    measure:
      'sum by (job, instance, integration) (rate(alertmanager_notifications_failed_total[15m])) / sum by (job, instance, integration) (rate(alertmanager_notifications_total[15m])) > 0.01',
    example: {
      series: {
        'alertmanager_notifications_failed_total{job="am", instance="am-1:9093", integration="slack"}':
          '0+1x40',
        'alertmanager_notifications_total{job="am", instance="am-1:9093", integration="slack"}': '0+4x40',
      },
      value: '25%',
    },
    forMs: 5 * MINUTES,
    severity: 'critical',
    summary: '{{ $labels.instance }} can’t deliver all notifications.',
    description:
      '{{ humanizePercentage $value }} of those by {{ $labels.integration }} have failed. Its log says why: often a token has expired, or the receiver limits requests.',
  }),
  systemRule({
    name: 'AlertmanagerFailedReload',
    per: 'instance',
    measure: 'alertmanager_config_last_reload_successful == 0',
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.instance }} couldn’t load its new configuration.',
    description:
      'It goes on with the previous one, and can’t start again. `amtool check-config` finds the mistake.',
  }),
  systemRule({
    name: 'AlertmanagerConfigInconsistent',
    per: 'instance',
    measure: 'count by (job) (count_values by (job) ("hash", alertmanager_config_hash)) > 1',
    example: {
      series: {
        'alertmanager_config_hash{job="am", instance="am-1:9093"}': 11,
        'alertmanager_config_hash{job="am", instance="am-2:9093"}': 12,
        'alertmanager_config_hash{job="same", instance="am-3:9093"}': 11,
        'alertmanager_config_hash{job="same", instance="am-4:9093"}': 11,
      },
      labels: { job: 'am' },
    },
    isClusterless: true,
    forMs: 20 * MINUTES,
    severity: 'warning',
    summary: 'The Alertmanagers of job {{ $labels.job }} have different configurations.',
    description:
      'Which one sends a notification decides who gets it. Give all members the same file, and reload them.',
  }),
];
