import type { BuiltinRule } from '#lib/model/alerts/builtin-rule.ts';

import { refusalRule, tested } from '../tested-rule.ts';

const MINUTES = 60_000;

/** A single node is yellow if its indices ask for replicas, but Quorate counts none of them as missing. */
const UNLESS_BY_DESIGN = ' unless on (cluster) quorate_cluster_groups_under_replicated == 0';

/** A node that has lost the cluster manager reports missing shards, too. So all nodes must agree, and there must be one. */
const health = (
  rule: Omit<BuiltinRule, 'expr' | 'tests'>,
  status: 1 | 2,
  quietAt: string,
  firesAt: string,
): BuiltinRule =>
  tested(
    {
      ...rule,
      expr: `min by (cluster) (quorate_elasticsearch_health_status) == ${status} and on (cluster) quorate_cluster_has_leader == 1${status === 1 ? UNLESS_BY_DESIGN : ''}`,
    },
    {
      series: {
        'quorate_cluster_has_leader{cluster="search"}': '1x200',
        'quorate_elasticsearch_health_status{cluster="search", node="es-1"}': `${status}x200`,
        'quorate_elasticsearch_health_status{cluster="search", node="es-2"}': '2x200',
        'quorate_cluster_has_leader{cluster="single"}': '1x200',
        'quorate_cluster_groups_under_replicated{cluster="single"}': '0x200',
        'quorate_elasticsearch_health_status{cluster="single", node="es-3"}': '1x200',
        'quorate_cluster_has_leader{cluster="healthy"}': '1x200',
        'quorate_elasticsearch_health_status{cluster="healthy", node="es-4"}': '0x200',
        'quorate_elasticsearch_health_status{cluster="healthy", node="es-5"}': '2x200',
      },
      quietAt,
      firesAt,
      labels: { cluster: 'search' },
    },
  );

export const rules = [
  health(
    {
      name: 'ElasticsearchClusterRed',
      forMs: 2 * MINUTES,
      severity: 'critical',
      summary: 'Some data of {{ $labels.cluster }} is unavailable (status red).',
      description:
        'Primary shards aren’t assigned to any node. `GET _cluster/allocation/explain` says why. Start the nodes that held them, or restore a snapshot.',
    },
    2,
    '1m',
    '3m',
  ),
  health(
    {
      name: 'ElasticsearchClusterYellow',
      worse: 'min by (cluster) (quorate_elasticsearch_health_status) == 2',
      inMaintenance: 'withheld',
      forMs: 30 * MINUTES,
      severity: 'warning',
      summary: 'Some data of {{ $labels.cluster }} has no copy (status yellow).',
      description:
        'Replica shards have not been assigned for {for}. `GET _cluster/allocation/explain` says why. Often a node is missing, or disks are too full.',
    },
    1,
    '29m',
    '31m',
  ),
  refusalRule('ElasticsearchWritesRefused', ['elasticsearch'], ['blocked']),
];
