import assert from 'node:assert/strict';
import { test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';

import { etcdByMetrics } from './by-metrics.ts';

test('without the gateway, a full database or an alarm is a refusal of writes', () => {
  const { metrics = {}, health = {} } = etcdByMetrics.fields;
  const at = (size: number): unknown => {
    const samples = [
      { labels: { __name__: 'etcd_mvcc_db_total_size_in_bytes' }, value: size },
      { labels: { __name__: 'etcd_server_quota_backend_bytes' }, value: 100 },
    ];
    return evaluateAll(metrics, { kind: 'metrics', samples }, 'a').refusal;
  };
  assert.deepEqual([at(99), at(100)], [null, 'quota']);
  const value = { health: 'false', reason: 'ALARM NOSPACE' };
  assert.equal(evaluateAll(health, { kind: 'json', value }, 'a').refusal, 'quota');
});
