import { limitRule } from '../limit-rule.ts';
import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  limitRule({ name: 'CockroachDBStoreDiskLow', limit: 'disk', freeShare: 0.15, forMs: 5 * MINUTES }),
  tested(
    {
      name: 'CockroachDBCertificateExpiresSoon',
      limit: 'certificate',
      // Without certificates, it is 0.
      expr: '(quorate_cockroachdb_certificate_expiry_timestamp_seconds > 0) - time() < 30 * 86400',
      severity: 'warning',
      summary: 'The certificate of {{ $labels.node }} expires in {{ humanizeDuration $value }}.',
      description:
        'After that, no other node and no client can connect to it. Issue a new one, and let the node load it with `SIGHUP`.',
    },
    {
      series: {
        'quorate_cockroachdb_certificate_expiry_timestamp_seconds{cluster="bank", node="c-1"}': '864060x40',
        'quorate_cockroachdb_certificate_expiry_timestamp_seconds{cluster="bank", node="c-2"}': '8640000x40',
        'quorate_cockroachdb_certificate_expiry_timestamp_seconds{cluster="bank", node="insecure"}': '0x40',
      },
      firesAt: '1m',
      labels: { cluster: 'bank', node: 'c-1' },
      value: '10d 0h 0m 0s',
    },
  ),
];
