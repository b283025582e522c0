import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';
import type { FindingKind } from '#lib/model/clusters/finding.ts';
import { tested } from '#lib/systems/tested-rule.ts';

const FIRES = { firesAt: '1m', labels: { cluster: 'main' } } as const;

/** A rule that fires while a cluster has one of some findings. @param unless a query for the clusters that it leaves out */
const findingRule = (
  kinds: readonly FindingKind[],
  rule: Omit<BuiltinRule, 'expr' | 'tests'>,
  unless?: string,
): BuiltinRule => {
  const found = `max by (cluster) (quorate_cluster_finding{kind=~"${kinds.join('|')}"})`;
  return tested(
    { ...rule, expr: unless === undefined ? found : `${found} unless on (cluster) ${unless}` },
    {
      ...FIRES,
      series: {
        [`quorate_cluster_finding{cluster="main", kind="${kinds[0]}"}`]: '1x10',
        'quorate_cluster_finding{cluster="other", kind="suspect"}': '1x10',
      },
    },
  );
};

const FAILING = 'quorate_cluster_writes_failing == 1';

/** The built-in rules about what the clients of a cluster experience. */
export const CLIENT_RULES: readonly BuiltinRule[] = [
  tested(
    {
      name: 'WritesFailing',
      expr: FAILING,
      // A single write that gets through doesn't end an outage.
      keepFiringForMs: 15_000,
      severity: 'critical',
      summary: 'Writes to {{ $labels.cluster }} fail.',
      description: 'This alert lasts until writes get through again.',
    },
    {
      ...FIRES,
      series: {
        'quorate_cluster_writes_failing{cluster="main"}': '1x10',
        'quorate_cluster_writes_failing{cluster="other"}': '0x10',
      },
    },
  ),
  findingRule(
    ['writes-slow'],
    {
      name: 'WritesSlow',
      forMs: 5000,
      keepFiringForMs: 30_000,
      severity: 'warning',
      summary: 'Writes to {{ $labels.cluster }} are slow.',
      description: 'Check the disks of its members, and the network between them.',
    },
    FAILING,
  ),
  findingRule(['links'], {
    name: 'MembersDisconnected',
    forMs: 30_000,
    severity: 'warning',
    summary: 'Members of {{ $labels.cluster }} can’t reach each other.',
    description: 'Its topology shows the broken links.',
  }),
  findingRule(
    ['stuck', 'no-connections'],
    {
      name: 'MemberNotServing',
      forMs: 15_000,
      severity: 'warning',
      summary: 'A member of {{ $labels.cluster }} is up, but serves no clients.',
      description: 'Check its disk, its connection limit and its firewall.',
    },
    FAILING,
  ),
  findingRule(['write-unreachable'], {
    name: 'WriteCheckUnreachable',
    severity: 'critical',
    summary: 'The write check can no longer connect to {{ $labels.cluster }}.',
    description: 'Try the same address from where its clients run.',
  }),
  findingRule(['write-check-broken'], {
    name: 'WriteCheckFailing',
    forMs: 10_000,
    keepFiringForMs: 15_000,
    severity: 'warning',
    summary: 'The write check of {{ $labels.cluster }} can’t run.',
    description: 'Check its address, its credentials and its permissions.',
  }),
];
