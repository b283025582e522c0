import { MINUTES, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'VaultSealed',
    per: 'node',
    // A server without data also says that it is sealed, and one that is only scraped counts as down.
    finding: ['sealed', 'state-fault', 'down'],
    measure: 'quorate_vault_sealed == 1',
    forMs: MINUTES,
    severity: 'critical',
    isWarningAmongPeers: true,
    summary: '{{ $labels.node }} is sealed.',
    description:
      'It can’t decrypt its data, so it neither serves clients nor counts for the quorum of {{ $labels.cluster }}. Run `vault operator unseal` there. With auto-unseal, check the connection to the key service.',
  }),
  systemRule({
    name: 'VaultAuditLogFailure',
    per: 'instance',
    measure: 'increase(vault_audit_log_request_failure[5m]) > 0',
    example: {
      series: {
        'vault_audit_log_request_failure{job="vault", instance="v-1:8200"}': '0 3x10',
      },
    },
    severity: 'critical',
    summary: '{{ $labels.instance }} rejects requests, because it can’t write its audit log.',
    description:
      'Vault serves only what it can record. Check whether the disk of the audit device is full, or its receiver is down.',
  }),
];
