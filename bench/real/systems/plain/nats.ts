import { writeFile } from 'node:fs/promises';

import type { RealSystem } from '#bench/harness/cluster/system.ts';

const NATS = process.env.NATS ?? '/usr/sbin/nats-server';

export const system: RealSystem = {
  id: 'nats',
  needs: { [NATS]: 'nats-server' },
  version: [NATS, '--version'],
  members: ['nats1', 'nats2', 'nats3'],
  programs: async ({ name, address, folder }, all) => {
    const routes = all.map((member) => `"nats://${member.address}:6222"`);
    const lines = [
      `server_name: ${name}`,
      `listen: "${address}:4222"`,
      `http: "${address}:8222"`,
      `jetstream { store_dir: "${folder}/data", max_mem: 64M, max_file: 256M }`,
      `cluster { name: q, listen: "${address}:6222", routes: [${routes.join()}] }`,
    ];
    await writeFile(`${folder}/nats.conf`, lines.join('\n'));
    return [[NATS, '-c', `${folder}/nats.conf`]];
  },
  cluster: (all) => ({
    members: all.map(({ name, address }) => ({ node: name, address: `${address}:8222` })),
  }),
  // Followers name a killed leader until they elect another, for up to nine seconds.
  ask: async ({ address }, _all, signal) => {
    const response = await fetch(`http://${address}:8222/jsz`, { signal, headers: { connection: 'close' } });
    const { meta_cluster: meta } = (await response.json()) as { meta_cluster?: { leader?: string } }; // `JSInfo` of nats-server
    return { leader: meta?.leader ?? null };
  },
};
