import { execFile } from 'node:child_process';
import { Resolver } from 'node:dns/promises';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

import { Client } from 'pg';

import type { Kubernetes } from '#bench/harness/kubernetes/cluster.ts';
import { etcdSet, patroniSet, redisSet } from '#bench/harness/kubernetes/systems.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Ms } from '#lib/model/time.ts';

/* Three clusters in the namespace `default`, and their own clients. */

const TIMEOUT_MS: Ms = 1000;
const PAUSE_MS: Ms = 250;

const redis = async (ip: string, ...command: string[]): Promise<string> =>
  (await promisify(execFile)('redis-cli', ['-e', '-h', ip, ...command], { timeout: TIMEOUT_MS })).stdout;

const request = async (url: string, body?: object): Promise<string> => {
  const sent = body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) };
  const response = await fetch(url, { ...sent, signal: AbortSignal.timeout(TIMEOUT_MS) });
  if (!response.ok) throw new Error(`${url}: ${response.status}`);
  return response.text();
};

const sql = async (host: string, text: string): Promise<void> => {
  const limits = { connectionTimeoutMillis: TIMEOUT_MS, query_timeout: TIMEOUT_MS };
  const client = new Client({ host, user: 'postgres', ...limits }).on('error', () => undefined);
  await client.connect();
  await client.query(text).finally(() => void client.end());
};

interface OwnClient {
  /** @throws Error unless the member at this address takes it */
  readonly write: (ip: string) => Promise<unknown>;
  readonly leads: (ip: string) => Promise<boolean>;
}

/** By the name of the StatefulSet. */
const CLIENTS: Readonly<Record<string, OwnClient>> = {
  store: {
    write: (ip) => request(`http://${ip}:2379/v3/kv/put`, { key: btoa('a'), value: btoa('b') }),
    leads: async (ip) => /^etcd_server_is_leader 1/m.test(await request(`http://${ip}:2379/metrics`)),
  },
  cache: {
    write: (ip) => redis(ip, 'INCR', 'a'),
    leads: async (ip) => (await redis(ip, 'ROLE')).startsWith('master'),
  },
  orders: {
    write: (ip) => sql(ip, 'CREATE TABLE IF NOT EXISTS a (b int); INSERT INTO a VALUES (1)'),
    leads: (ip) => request(`http://${ip}:8008/primary`).then(Boolean, () => false),
  },
};
export const NAMES = Object.keys(CLIENTS);

export interface ShopPod {
  readonly name: string;
  readonly ip: string;
  readonly host: string;
}

/** Starts etcd, Redis with Sentinel and Patroni, and waits until each takes writes. */
export const startShop = async (cluster: Kubernetes) => {
  await cluster.apply(...etcdSet('store'), ...redisSet('cache'), ...patroniSet('orders'));
  const names = new Resolver({ timeout: TIMEOUT_MS, tries: 1 });
  names.setServers([cluster.network.host]);
  const write = async (name: string): Promise<true> => {
    const ips = await names.resolve4(`${name}.default.svc.cluster.local`);
    await Promise.any(ips.map(async (ip) => CLIENTS[name]?.write(ip)));
    return true;
  };
  const takesWrites = () =>
    Promise.all(NAMES.map((name) => eventually(`${name} takes writes`, () => write(name))));
  await takesWrites();
  const pods = async (): Promise<ShopPod[]> => {
    const columns = '--output=custom-columns=:metadata.name,:status.podIP,:spec.nodeName';
    const lines = (await cluster.kubectl('get', 'pods', '--no-headers', columns)).trim().split('\n');
    return lines
      .map((line) => line.split(/\s+/))
      .map(([name = '', ip = '', host = '']) => ({ name, ip, host }));
  };
  return {
    pods,
    takesWrites,
    /** The pods that say that they lead. */
    leaders: async (): Promise<string[]> => {
      const all = await pods();
      const leads = await Promise.all(
        all.map(async ({ name, ip }) => CLIENTS[name.replace(/-\d$/, '')]?.leads(ip)),
      );
      return all.flatMap(({ name }, i) => (leads[i] === true ? name : []));
    },
    /** Writes to each cluster until the signal aborts. @returns the longest time without a write, by cluster */
    keepWriting: async (signal: AbortSignal): Promise<Record<string, Ms>> => {
      const longestGap = async (name: string): Promise<[string, Ms]> => {
        let [wroteAt, longestMs] = [performance.now(), 0];
        while (!signal.aborted) {
          const hasWritten = await write(name).catch(() => false);
          longestMs = Math.max(longestMs, performance.now() - wroteAt);
          if (hasWritten) wroteAt = performance.now();
          await sleep(PAUSE_MS);
        }
        return [name, Math.round(longestMs)];
      };
      return Object.fromEntries(await Promise.all(NAMES.map(longestGap)));
    },
  };
};
