import { once } from 'node:events';
import { createServer, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

import { ETCD } from '#bench/harness/etcd-command.ts';
import { startEtcd } from '#bench/harness/etcd.ts';
import { freePort } from '#bench/harness/ports.ts';
import { eventually } from '#bench/harness/wait.ts';
import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import { etcd as system } from '#lib/systems/etcd/etcd.ts';

import type { HarmCase } from '../case.ts';
import { awaitText } from '../observe.ts';
import { watchCluster } from '../watch-cluster.ts';

const FAULT_MS = 35_000;
/** The longest wait after a passing refusal, and 2 s for a busy machine. */
const RETRY_MS = 32_000;

/** A proxy before etcd loses its routes for a while. Afterwards, every endpoint must be read again without a reload. */
export const harm: HarmCase = {
  needs: { [ETCD]: 'etcd-server' },
  version: [ETCD, '--version'],
  run: async (stage) => {
    const etcd = stage.cleanup.adopt(await startEtcd(), (started) => started.stop());
    let hasRoutes = true;
    const forwarded: { readonly node: string; readonly path: string }[] = [];
    const members = [];
    for (const { name: node, address } of etcd.members) {
      const proxy = createServer((incoming, response) => {
        const { url: path = '', method, headers } = incoming;
        if (!hasRoutes) return void response.writeHead(404).end('no route');
        forwarded.push({ node, path });
        const upstream = request(`http://${address}${path}`, { method, headers }, (answer) =>
          answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
        );
        incoming.pipe(upstream).on('error', () => response.destroy());
      });
      const port = await freePort();
      await once(stage.cleanup.use(proxy).listen(port, '127.0.0.1'), 'listening');
      members.push({ node, address: `127.0.0.1:${port}` });
    }
    const { verdict } = await watchCluster(stage, { system: 'etcd', members });

    hasRoutes = false;
    await sleep(FAULT_MS);
    forwarded.length = 0;
    hasRoutes = true;
    const from = Date.now();
    const expectRead = async (path: string, count: number, intervalMs: number): Promise<void> => {
      const read = (): number =>
        new Set(forwarded.flatMap((each) => (each.path === path ? each.node : []))).size;
      const isRight = await eventually(path, () => read() >= count, RETRY_MS + intervalMs).catch(() => false);
      const seconds = Math.round((Date.now() - from) / 1000);
      stage.report(`${path} is read again`, `at ${read()} members after ${seconds} s`, isRight);
    };
    await Promise.all([
      expectRead('/v3/kv/range', members.length, CLIENT_CHECK.calmMs),
      ...Object.values(system.endpoints).map(async (endpoint) => {
        const { isShared, ofLeader, intervalMs, calmMs = intervalMs } = endpoint;
        const count = isShared === true || ofLeader === true ? 1 : members.length;
        if ('path' in endpoint) await expectRead(endpoint.path, count, calmMs);
      }),
    ]);
    stage.report('Quorate says', ...(await awaitText(verdict, /^healthy/, 10_000)));
  },
};
