import { limitRule } from '../limit-rule.ts';
import { lagRule, MINUTES, refusalRule, systemRule } from '../system-rule.ts';

export const rules = [
  systemRule({
    name: 'RedisFailoverStuck',
    per: 'cluster',
    state: 'state.redis.misses-master',
    measure: 'max by (cluster) (quorate_redis_master_objectively_down) == 1',
    forMs: MINUTES,
    severity: 'critical',
    summary: 'The master of {{ $labels.cluster }} is down, and no replica has replaced it.',
    description:
      'The Sentinels have agreed on this for {for}. Check whether a majority of them is up, and whether a replica may become the master (`replica-priority`). Or start the master again.',
  }),
  systemRule({
    name: 'RedisReplicaLinkDown',
    per: 'node',
    state: 'state.redis.link-down',
    forMs: 2 * MINUTES,
    severity: 'warning',
    summary: '{{ $labels.node }} has lost its master.',
    description:
      'It has received no writes for {for}, so its data is getting old. Check its log, the network, and `masterauth`. If it starts over again and again, raise `repl-backlog-size` and the output buffer of replicas.',
  }),
  lagRule('redis', 30, {
    name: 'RedisReplicationLag',
    summary: '{{ $labels.node }} is behind its master.',
    description:
      'It lacks writes from {{ humanizeDuration $value }} ago. If it became the master now, they would be lost. Check its network and load.',
  }),
  limitRule({ name: 'RedisMemoryHigh', limit: 'memory', usedShare: 0.9, forMs: 5 * MINUTES }),
  systemRule({
    name: 'RedisDataLost',
    per: 'node',
    finding: ['data-lost'],
    system: 'redis.*',
    inMaintenance: 'sent',
    severity: 'critical',
    summary: '{{ $labels.cluster }} has lost data in a restart of {{ $labels.node }}.',
    description:
      'The master came back with less than it had, and replicas copy their master. Restore a backup if you need the data. Turn on `appendonly`, or fail over before a restart. This alert ends after 15 minutes.',
  }),
  refusalRule('RedisWritesRefused', 'redis|redis-cluster', [
    'replicas',
    'memory',
    'saving',
    'loading',
    'clusterdown',
    'shard',
    'lostshard',
    'slots',
  ]),
];
