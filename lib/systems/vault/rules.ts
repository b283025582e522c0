import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;

export const rules = [
  tested(
    {
      name: 'VaultSealed',
      expr: 'quorate_vault_sealed == 1',
      forMs: MINUTES,
      severity: 'critical',
      isWarningAmongPeers: true,
      summary: '{{ $labels.node }} is sealed.',
      description:
        'It can’t decrypt its data, so it neither serves clients nor counts for the quorum of {{ $labels.cluster }}. Run `vault operator unseal` there. With auto-unseal, check the connection to the key service.',
    },
    {
      series: {
        'quorate_vault_sealed{cluster="secrets", node="v-1"}': '0 1x20',
        'quorate_vault_sealed{cluster="secrets", node="v-2"}': '0x20',
      },
      quietAt: '1m',
      firesAt: '90s',
      labels: { cluster: 'secrets', node: 'v-1' },
    },
  ),
  tested(
    {
      name: 'VaultAuditLogFailure',
      expr: 'increase(vault_audit_log_request_failure[5m]) > 0',
      severity: 'critical',
      summary: '{{ $labels.instance }} rejects requests, because it can’t write its audit log.',
      description:
        'Vault serves only what it can record. Check whether the disk of the audit device is full, or its receiver is down.',
    },
    {
      series: {
        'vault_audit_log_request_failure{job="vault", instance="v-1:8200"}': '0x10 3x10',
        'vault_audit_log_request_failure{job="vault", instance="v-2:8200"}': '0x20',
      },
      quietAt: '2m',
      firesAt: '3m',
      labels: { job: 'vault', instance: 'v-1:8200' },
    },
  ),
];
