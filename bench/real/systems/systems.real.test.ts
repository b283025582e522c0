import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import type { Product } from '#bench/harness/product.ts';

import { system as etcd } from './plain/etcd.ts';
import { system as redis } from './plain/redis.ts';
import { system as zookeeper } from './plain/zookeeper.ts';

import { missingFor, startCluster } from '#bench/harness/cluster/cluster.ts';
import type { RealCluster } from '#bench/harness/cluster/cluster.ts';
import { startQuorate } from '#bench/harness/cluster/quorate.ts';

import { prove } from './proof.ts';

/** Real processes on loopback. `npm run prove -- systems` injects many more faults, and checks every moment. */
const SYSTEMS = [etcd, zookeeper, redis];
const isHere = (system: (typeof SYSTEMS)[number]): boolean => missingFor(system).length === 0;

void describe('real systems', { concurrency: true, skip: !SYSTEMS.some(isHere) }, () => {
  let clusters: readonly RealCluster[] = [];
  let product: Product | null = null;
  before(async () => {
    clusters = await Promise.all(SYSTEMS.filter(isHere).map(startCluster));
    product = await startQuorate(clusters, false);
  });
  after(async () => {
    await product?.stop();
    await Promise.all(clusters.map((cluster) => cluster.stop()));
  });

  for (const system of SYSTEMS) {
    const skip = isHere(system) ? false : `it needs ${missingFor(system).join(', ')}`;
    void test(
      `${system.id}: shows the leader that the members name, also after its death and its return`,
      { skip },
      async () => {
        const cluster = clusters.find((each) => each.system === system);
        assert.ok(cluster !== undefined && product !== null);
        const { healthy, delays, rejoined } = await prove(cluster, product, 1, () => undefined);
        assert.deepEqual([healthy, delays.length, rejoined], [null, 1, 1]);
      },
    );
  }
});
