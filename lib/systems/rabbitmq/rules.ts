import { limitRule } from '../limit-rule.ts';
import { alarmRule, MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  alarmRule('rabbitmq', 'memory', 'node', {
    name: 'RabbitmqMemoryAlarm',
    severity: 'critical',
    summary: '{{ $labels.cluster }} blocks publishers: {{ $labels.node }} uses too much memory.',
    description:
      'It has reached `vm_memory_high_watermark`. Until it is below, no publisher of the whole cluster can send. Let consumers empty long queues, or give the node more memory.',
  }),
  alarmRule('rabbitmq', 'disk space', 'node', {
    name: 'RabbitmqDiskAlarm',
    severity: 'critical',
    summary:
      '{{ $labels.cluster }} blocks publishers: {{ $labels.node }} has less free disk space than its limit.',
    description:
      'Less than `disk_free_limit` is free. Until there is more, no publisher of the whole cluster can send. Free some space, let consumers empty long queues, or lower a limit that is too high.',
  }),
  alarmRule('rabbitmq', 'file descriptors', 'node', {
    name: 'RabbitmqFileDescriptorAlarm',
    severity: 'critical',
    summary: '{{ $labels.node }} has no file descriptors left.',
    description: 'It accepts no connections. Close unused ones, or raise its limit (`ulimit -n`).',
  }),
  alarmRule('rabbitmq', 'network partition', 'cluster', {
    name: 'RabbitmqNetworkPartition',
    severity: 'critical',
    summary: 'Nodes of {{ $labels.cluster }} have different data after a network partition.',
    description:
      'Choose the side that you trust, and restart all nodes of the other one. `cluster_partition_handling` can do this for you next time.',
  }),
  limitRule({
    name: 'RabbitmqFileDescriptorsNearLimit',
    limit: 'file-descriptors',
    usedShare: 0.8,
    forMs: 10 * MINUTES,
  }),
  systemRule({
    name: 'RabbitmqQueuesHidden',
    per: 'cluster',
    finding: ['assumption'],
    measure: 'max by (cluster) (quorate_rabbitmq_queues_hidden) == 1',
    forMs: 2 * MINUTES,
    severity: 'warning',
    summary: 'Quorate sees none of the queues of {{ $labels.cluster }}.',
    description:
      'A queue that stops would go unnoticed. Give its user empty permissions on each virtual host, with `rabbitmqctl set_permissions`.',
  }),
];
