import { LIMIT_METRICS } from '#lib/model/risks/limit.ts';

import { tested } from '../tested-rule.ts';

const MINUTES = 60_000;
/** The exporter's. */
const OPLOG = 'mongodb_mongod_replset_oplog';

export const rules = [
  tested(
    {
      name: 'MongoDBReplicationLag',
      expr: 'max by (cluster) (quorate_mongodb_last_write_timestamp_seconds) - on (cluster) group_right () quorate_mongodb_last_write_timestamp_seconds > 60',
      forMs: 2 * MINUTES,
      severity: 'warning',
      summary: 'The secondary {{ $labels.node }} is behind.',
      description:
        'Its newest write is {{ humanizeDuration $value }} older than that of {{ $labels.cluster }}. If it falls behind further than the oplog reaches, it must copy all data again. Check its disk, network and load.',
    },
    {
      series: {
        'quorate_mongodb_last_write_timestamp_seconds{cluster="shop", node="m-1"}': '1000x20',
        'quorate_mongodb_last_write_timestamp_seconds{cluster="shop", node="m-2"}': '990x20',
        'quorate_mongodb_last_write_timestamp_seconds{cluster="shop", node="m-3"}': '880x20',
      },
      quietAt: '105s',
      firesAt: '150s',
      labels: { cluster: 'shop', node: 'm-3' },
      value: '2m 0s',
    },
  ),
  tested(
    {
      name: 'MongoDBOplogWindowShort',
      // In a new replica set, the oplog is short, but keeps its oldest entry.
      expr: `(min by (cluster) (${LIMIT_METRICS.allowed}{resource="oplog"}) or (${OPLOG}_head_timestamp - ${OPLOG}_tail_timestamp and ${OPLOG}_tail_timestamp > ${OPLOG}_tail_timestamp offset 1h)) < 6 * 3600`,
      forMs: 10 * MINUTES,
      severity: 'warning',
      summary:
        'The oplog of {{ or $labels.instance $labels.cluster }} covers only {{ humanizeDuration $value }}.',
      description:
        'A secondary that is down for longer must copy all data again. Enlarge the oplog: `replSetResizeOplog`.',
    },
    {
      series: {
        'mongodb_mongod_replset_oplog_head_timestamp{job="mongodb", instance="m-1:9216"}': '17200+15x300',
        'mongodb_mongod_replset_oplog_tail_timestamp{job="mongodb", instance="m-1:9216"}': '10000+15x300',
        'mongodb_mongod_replset_oplog_head_timestamp{job="mongodb", instance="new:9216"}': '10000+15x300',
        'mongodb_mongod_replset_oplog_tail_timestamp{job="mongodb", instance="new:9216"}': '10000x300',
      },
      quietAt: '65m',
      firesAt: '72m',
      labels: { job: 'mongodb', instance: 'm-1:9216' },
      value: '2h 0m 0s',
    },
  ),
];
