import { mkdir, writeFile } from 'node:fs/promises';
import { request } from 'node:https';
import path from 'node:path';
import { text } from 'node:stream/consumers';

import type { Member, RealSystem } from '#bench/harness/cluster/system.ts';
import { ETCD, etcdOn, etcdCommand } from '#bench/harness/etcd-command.ts';
import { apiServerCommand } from '#bench/harness/kubernetes/api-server.ts';
import { startProgram } from '#bench/harness/program.ts';
import { eventually } from '#bench/harness/wait.ts';

const SCHEDULER = process.env.KUBE_SCHEDULER ?? '/usr/bin/kube-scheduler';
const API_SERVER = path.join(path.dirname(SCHEDULER), 'kube-apiserver');
const TOKEN = 'quorate';

const get = async (url: string, signal: AbortSignal): Promise<string> => {
  const headers = { authorization: `Bearer ${TOKEN}`, connection: 'close' };
  const sent = request(url, { signal, headers, rejectUnauthorized: false });
  return new Promise((resolve, reject) => {
    sent.on('response', (response) => resolve(text(response))).on('error', reject);
    sent.end();
  });
};

/** All members use one API server, at the address that their network has here. */
const apiOf = ({ address }: Member): string => address.replace(/\d+$/, '254');
let started: Promise<void> | null = null;

const startApi = async (member: Member): Promise<void> => {
  const [folder, address] = [path.join(path.dirname(member.folder), 'api'), apiOf(member)];
  await mkdir(folder, { recursive: true });
  const store = etcdOn({ name: 'store', address, folder });
  startProgram(etcdCommand(store));
  startProgram([...apiServerCommand(API_SERVER, folder, store.client, TOKEN), `--bind-address=${address}`]);
  await eventually(
    'the API server is ready',
    async () => (await get(`https://${address}:6443/readyz`, AbortSignal.timeout(5000))) === 'ok',
    300_000,
  );
};

export const system: RealSystem = {
  id: 'kubernetes-controllers',
  needs: {
    [SCHEDULER]: 'kube-scheduler in KUBE_SCHEDULER, next to kube-apiserver',
    [ETCD]: 'etcd-server',
  },
  version: [SCHEDULER, '--version'],
  members: ['scheduler1', 'scheduler2', 'scheduler3'],
  programs: async (member) => {
    await (started ??= startApi(member));
    const { name, address, folder } = member;
    const config = path.join(folder, 'kubeconfig');
    await writeFile(
      config,
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Config',
        clusters: [
          {
            name: 'c',
            cluster: { server: `https://${apiOf(member)}:6443`, 'insecure-skip-tls-verify': true },
          },
        ],
        users: [{ name: 'u', user: { token: TOKEN } }],
        contexts: [{ name: 'x', context: { cluster: 'c', user: 'u' } }],
        'current-context': 'x',
      }),
    );
    const options = ['kubeconfig', 'authentication-kubeconfig', 'authorization-kubeconfig'].map(
      (option) => `--${option}=${config}`,
    );
    // An instance that couldn't renew its lease exits, and is started again.
    const forever = `hostname ${name}; while :; do "$@"; sleep 1; done`;
    return [
      ['unshare', '--uts', 'sh', '-c', forever, 'sh', SCHEDULER, ...options, `--bind-address=${address}`],
    ];
  },
  cluster: (all) => ({
    scheme: 'https',
    tls_config: { insecure_skip_verify: true },
    authorization: { credentials: TOKEN },
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:10259` })),
  }),
  // The holder of the lease, by the API server.
  ask: async (member, all, signal) => {
    await get(`https://${member.address}:10259/healthz`, signal);
    const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler';
    const lease = await get(`https://${apiOf(member)}:6443${leases}`, signal);
    const holder = /"holderIdentity": ?"([^_"]+)_/.exec(lease)?.[1];
    return { leader: all.find(({ name }) => name === holder)?.name ?? null };
  },
  leaderOf: (said) => {
    const [{ leader } = { leader: null }] = said.values();
    return leader !== null && said.has(leader) ? leader : null;
  },
  faults: 10,
};
