import { limitRule } from '../limit-rule.ts';
import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  limitRule({ name: 'CockroachDBStoreDiskLow', limit: 'disk', freeShare: 0.15, forMs: 5 * MINUTES }),
  systemRule({
    name: 'CockroachDBCertificateExpiresSoon',
    per: 'node',
    limit: 'certificate',
    // Without certificates, it is 0.
    measure: '(quorate_cockroachdb_certificate_expiry_timestamp_seconds > 0) - time() < 30 * 86400',
    example: {
      series: {
        'quorate_cockroachdb_certificate_expiry_timestamp_seconds{cluster="main", node="main-1"}': 864030,
        'quorate_cockroachdb_certificate_expiry_timestamp_seconds{cluster="main", node="insecure"}': 0,
      },
      value: '10d 0h 0m 0s',
    },
    severity: 'warning',
    summary: 'The certificate of {{ $labels.node }} expires in {{ humanizeDuration $value }}.',
    description:
      'After that, no other node and no client can connect to it. Issue a new one, and let the node load it with `SIGHUP`.',
  }),
];
