import { limitRule } from '../limit-rule.ts';
import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'NatsStreamsUnavailable',
      expr: 'quorate_nats_healthy == 0',
      forMs: 2 * MINUTES,
      severity: 'critical',
      isWarningAmongPeers: true,
      summary: 'Streams or consumers on {{ $labels.node }} have no leader, or are behind.',
      description:
        'Those without a majority of their replicas accept no messages. `/healthz` of {{ $labels.node }} names the first one. Start the servers that hold the others. If a replica doesn’t catch up, restart its server.',
    },
    {
      series: {
        'quorate_nats_healthy{cluster="bus", node="n-1"}': '1 0x20',
        'quorate_nats_healthy{cluster="bus", node="n-2"}': '1x20',
      },
      quietAt: '2m',
      firesAt: '150s',
      labels: { cluster: 'bus', node: 'n-1' },
    },
  ),
  tested(
    {
      name: 'NatsPeersUnheard',
      expr: 'max by (cluster) (quorate_nats_meta_peers_unheard) > 0',
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary: 'The meta group of {{ $labels.cluster }} counts servers that it doesn’t hear.',
      description:
        'They raise the majority that it needs, and give no vote. The page of the cluster lists them. Start them, or remove those that are gone for good with `nats server cluster peer-remove`.',
    },
    {
      series: {
        'quorate_nats_meta_peers_unheard{cluster="bus", node="n-1"}': '2x60',
        'quorate_nats_meta_peers_unheard{cluster="bus", node="n-2"}': '0x60',
        'quorate_nats_meta_peers_unheard{cluster="other", node="o-1"}': '0x60',
      },
      quietAt: '9m',
      firesAt: '11m',
      labels: { cluster: 'bus' },
    },
  ),
  tested(
    {
      name: 'NatsSlowConsumers',
      expr: 'increase(quorate_nats_slow_consumers_total[10m]) > 0',
      severity: 'warning',
      summary: '{{ $labels.node }} has disconnected slow clients.',
      description:
        'They didn’t read their messages in time, and so may have lost some. Find them in the log of {{ $labels.node }}, and let them process messages faster or share the work.',
    },
    {
      series: {
        'quorate_nats_slow_consumers_total{cluster="bus", node="n-1"}': '2x10 4x20',
        'quorate_nats_slow_consumers_total{cluster="bus", node="n-2"}': '2x30',
      },
      quietAt: '2m',
      firesAt: '4m',
      labels: { cluster: 'bus', node: 'n-1' },
    },
  ),
  limitRule({ name: 'NatsJetStreamStorageHigh', limit: 'quota', usedShare: 0.85, forMs: 5 * MINUTES }),
];
