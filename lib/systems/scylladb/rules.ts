import { alarmRule } from '../system-rule.ts';

export const rules = [
  alarmRule('scylladb', 'group0_aborted', 'node', {
    name: 'ScyllaDBGroup0Aborted',
    forMs: 60_000,
    severity: 'critical',
    isWarningAmongPeers: true,
    summary: '{{ $labels.node }} no longer takes part in Raft group 0.',
    description:
      'It doesn’t learn of changes to tables and nodes any more. Its log says why. Restart it once that is solved, if `quorate ok-to-stop` allows it.',
  }),
];
