import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { WRITE_MS } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { createHosts } from '#bench/harness/hosts.ts';
import type { Host } from '#bench/harness/hosts.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

import { system as etcd } from '../systems/plain/etcd.ts';

const put = async ({ address }: Member): Promise<true> => {
  const response = await fetch(`http://${address}:2379/v3/kv/put`, {
    method: 'POST',
    body: JSON.stringify({ key: btoa('key'), value: btoa('value') }),
    signal: AbortSignal.timeout(WRITE_MS),
  });
  assert.ok(response.ok, await response.text());
  return true;
};

export type Site = Awaited<ReturnType<typeof createSite>>;

/** Three hosts for the members of etcd, and a pager. The caller boots the hosts and starts Quorate. */
export const createSite = async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-maintenance-'));
  const [hosts, pager, port] = [await createHosts(3), await startReceiver(), await freePort()];
  const memberOn = (host: Host): Member => {
    const name = `e${hosts.all.indexOf(host) + 1}`;
    return { name, address: host.address, folder: path.join(folder, name) };
  };
  const members = hosts.all.map(memberOn);
  const config = JSON.stringify({
    clusters: [{ name: 'etcd', system: 'etcd', ...etcd.cluster(members) }],
    notify: {
      route: { receiver: 'pager', group_by: ['...'], group_wait: '1s', group_interval: '1s' },
      receivers: [{ name: 'pager', webhook_configs: [{ url: pager.url }] }],
    },
  });
  let product: Product | null = null;
  return {
    url: `http://127.0.0.1:${port}`,
    hosts: hosts.all,
    /** The name of each firing alert that the pager has received. */
    paged: (): string[] =>
      pager.received
        .flatMap(({ body }) => body.alerts)
        .flatMap(({ status, labels }) => (status === 'firing' ? (labels.alertname ?? '') : [])),
    boot: async (host: Host): Promise<void> => {
      const member = memberOn(host);
      mkdirSync(member.folder, { recursive: true });
      for (const command of await etcd.programs(member, members)) host.start(command, member.folder);
    },
    awaitWrite: (): Promise<true> => eventually('etcd accepts a write', () => Promise.any(members.map(put))),
    /** Kills it first, if it runs. */
    restartQuorate: async (): Promise<void> => {
      await product?.stop('SIGKILL');
      product = await startProduct({
        port,
        dataDir: path.join(folder, 'quorate'),
        isConfigApart: true,
        config,
      });
    },
    get: async (address: string): Promise<unknown> => product?.get(address),
    end: async (): Promise<void> => {
      await Promise.all([product?.stop(), hosts.stop(), pager.stop()]);
      rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };
};
