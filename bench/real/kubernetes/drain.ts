import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import path from 'node:path';
import type { TestContext } from 'node:test';
import { promisify } from 'node:util';

import { eventually } from '#bench/harness/wait.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';

import { startWatching } from './watching.ts';

const HOSTS = ['worker-1', 'worker-2', 'worker-3'];
const DRAIN = 'kubectl drain "$0" --ignore-daemonsets --delete-emptydir-data';

/** Drains each node as the manual says, and with it Quorate's own pod. Then drains two without asking. */
export const drainStory = async (t: TestContext): Promise<void> => {
  const { cluster, shop, quorate, clusters, allHealthy, notify, takeMessages, paged } =
    await startWatching(t);
  const showsThePods = (): Promise<true> =>
    eventually('leaders, hosts and zones are right', async () => {
      const leaders = (await clusters()).map(({ leader }) => leader?.node?.replace('default.', ''));
      assert.deepEqual(new Set(leaders), new Set(await shop.leaders()));
      const { nodes } = await quorate.send<{ nodes: NodeRowDto[] }>('GET /api/nodes');
      for (const { name, host } of await shop.pods())
        assert.partialDeepStrictEqual(nodes.find(({ id }) => id === `default.${name}`)?.labels, {
          host,
          zone: host.replace('worker', 'zone'),
        });
      return true;
    });
  await showsThePods();
  await notify();
  const before = await shop.pods();

  const { token } = await quorate.send<{ token: string }>('POST /api/tokens', {
    name: 'drain',
    scope: 'write',
    days: 1,
  });
  const env = { ...process.env, HOME: cluster.folder, KUBECONFIG: cluster.kubeconfig, QUORATE_TOKEN: token };
  const run = (program: string, ...args: string[]) => promisify(execFile)(program, args, { env });
  const command = [
    path.join(ROOT, 'bin/quorate.ts'),
    'maintenance',
    'run',
    `--url=${quorate.url}`,
    '--grace=0s',
  ];
  const writing = new AbortController();
  t.after(() => writing.abort());
  const gaps = shop.keepWriting(writing.signal);
  // Each cluster has a pod on every node, so none can return before the node does.
  for (const host of HOSTS)
    await run(
      process.execPath,
      ...command,
      `--host=${host}`,
      '--',
      'sh',
      '-c',
      `${DRAIN} && kubectl uncordon "$0"`,
      host,
    );
  await allHealthy();
  await showsThePods();
  await shop.takesWrites();
  writing.abort();
  t.diagnostic(`the longest times without a write, in milliseconds: ${JSON.stringify(await gaps)}`);
  const after = await shop.pods();
  assert.ok(
    after.every(({ ip }) => before.every((pod) => pod.ip !== ip)),
    'each pod has a new address',
  );
  const losses = async (): Promise<number> =>
    (await quorate.send<{ events: unknown[] }>('GET /api/events?kind=quorum.lost&cluster=default.store'))
      .events.length;
  assert.deepEqual([await losses(), takeMessages()], [0, []]);

  const own = await cluster.kubectl(
    'get',
    '--namespace=monitoring',
    'pod/quorate-0',
    '--output=jsonpath={.spec.nodeName}',
  );
  const others = HOSTS.filter((host) => host !== own);
  await Promise.all(others.map((host) => run('sh', '-c', DRAIN, host)));
  await paged('QuorumLost', new RegExp(`evicted by the drains of ${others.join(', ')}\\..*kubectl uncordon`));
  assert.equal(await losses(), 1);
};
