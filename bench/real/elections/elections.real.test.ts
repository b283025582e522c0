import assert from 'node:assert/strict';
import { test } from 'node:test';

import { etcdWith } from '../systems/plain/etcd.ts';

import { missingFor, startCluster } from '#bench/harness/cluster/cluster.ts';
import { startQuorate } from '#bench/harness/cluster/quorate.ts';

import { failOver } from './fail-over.ts';

/** With a long election timeout, the followers name a dead leader for seconds. */
const system = etcdWith(5000);
const skip = missingFor(system).length > 0 && `it needs ${missingFor(system).join(', ')}`;

void test('the recorded elections are those in etcd’s own log', { skip }, async (t) => {
  const cluster = await startCluster(system);
  t.after(() => cluster.stop());
  const product = await startQuorate([cluster], false);
  t.after(() => product.stop());
  const { logged, recorded, lost } = await failOver(cluster, product, ['kill', 'freeze', 'kill'], 0);
  assert.ok(logged.length >= 3);
  assert.deepEqual(recorded, logged);
  assert.deepEqual(lost.slice(1), logged.slice(0, -1));
});
