import { CERTIFICATE_METRIC } from '#lib/model/targets/certificate.ts';
import { tested } from '#lib/systems/tested-rule.ts';

export const CERTIFICATE_RULES = [
  tested(
    {
      name: 'CertificateExpiring',
      // Probed nodes have the label `node`, and scrape targets `instance`.
      expr: `min by (certificate, target) (label_replace(label_replace(${CERTIFICATE_METRIC}, "target", "$1", "node", "(.+)"), "target", "$1", "instance", "(.+)")) - time() < 14 * 86400`,
      forMs: 300_000,
      severity: 'warning',
      summary:
        'The {{ $labels.certificate }} certificate for {{ $labels.target }} {{ if lt $value 0.0 }}has expired{{ else }}expires soon{{ end }}.',
      description: 'Renew it. Once it has expired, new connections to {{ $labels.target }} fail.',
    },
    {
      series: {
        [`${CERTIFICATE_METRIC}{node="kv-1", certificate="server"}`]: '86400x40',
        [`${CERTIFICATE_METRIC}{instance="web:443", certificate="server"}`]: '8640000x40',
      },
      quietAt: '4m',
      firesAt: '6m',
      labels: { certificate: 'server', target: 'kv-1' },
      value: 'expires soon',
    },
  ),
];
