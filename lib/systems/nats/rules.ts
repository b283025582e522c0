import { limitRule } from '../limit-rule.ts';
import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'NatsStreamsUnavailable',
    per: 'node',
    state: 'state.nats.unhealthy',
    forMs: 2 * MINUTES,
    severity: 'critical',
    isWarningAmongPeers: true,
    summary: 'Streams or consumers on {{ $labels.node }} have no leader, or are behind.',
    description:
      'Those without a majority of their replicas accept no messages. `/healthz` of {{ $labels.node }} names the first one. Start the servers that hold the others. If a replica doesn’t catch up, restart its server.',
  }),
  systemRule({
    name: 'NatsPeersUnheard',
    per: 'cluster',
    state: 'state.nats.unheard',
    measure: 'max by (cluster) (quorate_nats_meta_peers_unheard) > 0',
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary: 'The meta group of {{ $labels.cluster }} counts servers that it doesn’t hear.',
    description:
      'They raise the majority that it needs, and give no vote. The page of the cluster lists them. Start them, or remove those that are gone for good with `nats server cluster peer-remove`.',
  }),
  systemRule({
    name: 'NatsSlowConsumers',
    per: 'node',
    measure: 'increase(quorate_nats_slow_consumers_total[10m]) > 0',
    example: {
      series: {
        'quorate_nats_slow_consumers_total{cluster="main", node="main-1"}': '2 4x10',
        'quorate_nats_slow_consumers_total{cluster="main", node="main-2"}': 2,
      },
    },
    severity: 'warning',
    summary: '{{ $labels.node }} has disconnected slow clients.',
    description:
      'They didn’t read their messages in time, and so may have lost some. Find them in the log of {{ $labels.node }}, and let them process messages faster or share the work.',
  }),
  limitRule({ name: 'NatsJetStreamStorageHigh', limit: 'quota', usedShare: 0.85, forMs: 5 * MINUTES }),
];
