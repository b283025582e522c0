import { LIMIT_METRICS } from '#lib/model/risks/limit.ts';

import { lagRule, MINUTES, systemRule } from '../system-rule.ts';

/** The exporter's. */
const OPLOG = 'mongodb_mongod_replset_oplog';

export const rules = [
  lagRule('mongodb', 60, {
    name: 'MongoDBReplicationLag',
    forMs: 2 * MINUTES,
    summary: 'The secondary {{ $labels.node }} is behind.',
    description:
      'Its newest write is {{ humanizeDuration $value }} older than that of {{ $labels.cluster }}. If it falls behind further than the oplog reaches, it must copy all data again. Check its disk, network and load.',
  }),
  systemRule({
    name: 'MongoDBOplogWindowShort',
    per: 'instance',
    // In a new replica set, the oplog is short, but keeps its oldest entry.
    measure: `(min by (cluster) (${LIMIT_METRICS.allowed}{resource="oplog"}) or (${OPLOG}_head_timestamp - ${OPLOG}_tail_timestamp and ${OPLOG}_tail_timestamp > ${OPLOG}_tail_timestamp offset 1h)) < 6 * 3600`,
    example: {
      series: {
        [`${OPLOG}_head_timestamp{job="mongodb", instance="m-1:9216"}`]: '17200+15x300',
        [`${OPLOG}_tail_timestamp{job="mongodb", instance="m-1:9216"}`]: '10000+15x300',
        [`${OPLOG}_head_timestamp{job="mongodb", instance="new:9216"}`]: '10000+15x300',
        [`${OPLOG}_tail_timestamp{job="mongodb", instance="new:9216"}`]: '10000x300',
      },
      firesAt: '72m',
      value: '2h 0m 0s',
    },
    forMs: 10 * MINUTES,
    severity: 'warning',
    summary:
      'The oplog of {{ or $labels.instance $labels.cluster }} covers only {{ humanizeDuration $value }}.',
    description:
      'A secondary that is down for longer must copy all data again. Enlarge the oplog: `replSetResizeOplog`.',
  }),
];
