import { startCluster } from '#bench/harness/cluster/cluster.ts';
import { initVault, runVault } from '#bench/harness/vault.ts';
import { eventually } from '#bench/harness/wait.ts';

import { fillDisk, mountDisk } from '../../conformance/injections.ts';
import { system } from '../../systems/plain/vault.ts';
import type { HarmCase } from '../case.ts';
import { awaitText } from '../observe.ts';
import { watchCluster } from '../watch-cluster.ts';

/** The longest wait after a passing refusal, and the time in which any outage must page. */
const PAGE_MS = 30_000 + 20_000;

/** Vault's rate limit blocks Quorate's address for 12 s. Then its audit disk fills, which only a client's request shows. */
export const harm: HarmCase = {
  needs: system.needs,
  version: system.version,
  run: async (stage) => {
    const { cleanup, report } = stage;
    const { members } = cleanup.adopt(await startCluster({ ...system, members: ['vault1'] }), (started) =>
      started.stop(),
    );
    const [server] = members;
    if (server === undefined) throw new Error('there is no server');
    const token = await initVault(members);
    const audit = { ...server, folder: `${server.folder}/audit` };
    cleanup.defer(mountDisk(audit));
    for (const line of [
      `audit enable file file_path=${audit.folder}/log`,
      'write sys/quotas/rate-limit/all rate=30 interval=5s block_interval=12s',
    ])
      await runVault(server, line.split(' '), { token });
    const awaitStatus = (status: number, everyMs: number): Promise<boolean> => {
      const write = { method: 'PUT', headers: { 'x-vault-token': token }, body: '{"value":"1"}' };
      const hasIt = async () =>
        (await fetch(`http://${server.address}:8200/v1/cubbyhole/orders`, write)).status === status;
      return eventually(`a write gets ${status}`, hasIt, 30_000, everyMs);
    };
    const { pages, verdict } = await watchCluster(stage, { system: 'vault', ...system.cluster(members) });

    await awaitStatus(429, 0); // this client has the same address as Quorate
    await awaitStatus(204, 500);
    report('critical alerts during the rate limit', pages(), pages() === 'none');
    const repair = await fillDisk(audit);
    cleanup.defer(async () => void (await repair()));
    await awaitStatus(500, 500);
    const from = Date.now();
    const [seen, isRight] = await awaitText(async () => pages(), /WritesFailing/, PAGE_MS);
    const seconds = Math.round((Date.now() - from) / 1000);
    report('critical alerts during the outage', `${seen} after ${seconds} s; ${await verdict()}`, isRight);
  },
};
