import { MINUTES, refusalRule, systemRule } from '../system-rule.ts';

/** A node that has lost the cluster manager reports missing shards, too. So all nodes must agree. */
const STATUS = 'min by (cluster) (quorate_elasticsearch_health_status)';

export const rules = [
  systemRule({
    name: 'ElasticsearchClusterRed',
    per: 'cluster',
    finding: ['alarm'],
    measure: `${STATUS} == 2`,
    forMs: 2 * MINUTES,
    severity: 'critical',
    summary: 'Some data of {{ $labels.cluster }} is unavailable (status red).',
    description:
      'Primary shards aren’t assigned to any node. `GET _cluster/allocation/explain` says why. Start the nodes that held them, or restore a snapshot.',
  }),
  systemRule({
    name: 'ElasticsearchClusterYellow',
    per: 'cluster',
    // The copies that a single node lacks are no finding. Without the list of shards, only the status tells.
    finding: ['groups-behind', 'data-unread'],
    measure: `${STATUS} == 1`,
    inMaintenance: 'withheld',
    worse: `${STATUS} == 2`,
    forMs: 30 * MINUTES,
    severity: 'warning',
    summary: 'Some data of {{ $labels.cluster }} has no copy (status yellow).',
    description:
      'Replica shards have not been assigned for {for}. `GET _cluster/allocation/explain` says why. Often a node is missing, or disks are too full.',
  }),
  refusalRule('ElasticsearchWritesRefused', 'elasticsearch', ['blocked']),
];
