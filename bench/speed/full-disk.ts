import { setTimeout as sleep } from 'node:timers/promises';

import { startEtcd } from '#bench/harness/etcd.ts';
import { mountSmallDisk } from '#bench/harness/small-disk.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { watchNode } from '../../e2e/watched-node.ts';

/** How long `QuorumLost` takes after two of three etcd members are killed, with a healthy and with a full disk. */

/** Built-in rules are evaluated this often, so both get the same moments of the cycle. */
const CYCLE_MS = 5000;
const PHASES_MS = [0, 1000, 2000, 3000, 4000];
const GOAL = 1.2;

const secondsToPage = async (isFull: boolean, phaseMs: number): Promise<number> => {
  const disk = mountSmallDisk();
  if (disk === null) throw new Error('only root can mount a file system');
  const etcd = await startEtcd();
  const cluster = `clusters: [{ name: kv, system: etcd, seeds: ["${etcd.members[0]?.address}"] }]`;
  const { product, sent, troubles, waitFor, stop } = await watchNode(disk.folder, cluster);
  try {
    await waitFor('etcd is healthy', async () =>
      (await product.get<ClustersDto>('/api/clusters')).clusters.some(
        ({ id, verdict, summary }) => id === 'kv' && verdict.level === 'healthy' && summary.nodes.up === 3,
      ),
    );
    if (isFull) {
      await disk.fill();
      await waitFor('writes fail', async () =>
        (await troubles()).some(({ kind }) => kind === 'disk-failing'),
      );
    }
    await sleep(CYCLE_MS - (Date.now() % CYCLE_MS) + phaseMs);
    const killedAt = performance.now();
    for (const name of ['n1', 'n2']) etcd.kill(name);
    await waitFor('QuorumLost arrives', () => sent('QuorumLost').length > 0);
    return (performance.now() - killedAt) / 1000;
  } finally {
    await Promise.all([stop(), etcd.stop()]);
    disk.remove();
  }
};

const total = { healthy: 0, full: 0 };
for (const phaseMs of PHASES_MS) {
  const [healthy, full] = await Promise.all([secondsToPage(false, phaseMs), secondsToPage(true, phaseMs)]);
  console.log(`healthy disk ${healthy.toFixed(1)} s, full disk ${full.toFixed(1)} s`);
  total.healthy += healthy;
  total.full += full;
}
const ratio = total.full / total.healthy;
console.log(`full ÷ healthy: ${ratio.toFixed(2)} (goal: at most ${GOAL})`);
process.exit(ratio <= GOAL ? 0 : 1);
