import { alarmRule } from '../system-rule.ts';

export const rules = [
  alarmRule('redpanda', 'high_disk_usage', 'cluster', {
    name: 'RedpandaDiskUsageHigh',
    isOfMembers: true,
    forMs: 60_000,
    severity: 'critical',
    summary: 'Disks of {{ $labels.cluster }} are nearly full.',
    description:
      'Redpanda soon rejects writes. Shorten the retention of large topics, or add disks or brokers. `rpk cluster health` names the brokers.',
  }),
];
