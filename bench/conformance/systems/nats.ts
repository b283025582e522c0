import assert from 'node:assert/strict';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';

import { connect } from '@nats-io/transport-node';

import { VALUE, WRITE_MS } from '../../real/secured-system.ts';
import type { Secured } from '../../real/secured-system.ts';
import type { Member } from '../../real/system.ts';

const NATS = process.env.NATS ?? '/usr/sbin/nats-server';

/** Five servers and a stream on the first three, so that the stream stops before the meta group does. */
export const secured: Secured = ({ ca, cert, key }) => {
  /** The name of a removed server is barred for five minutes. */
  const added = new Set<Member>();
  const nameOf = (member: Member): string => (added.has(member) ? `${member.name}-new` : member.name);
  const request = async (
    at: readonly Member[],
    user: 'app' | 'admin',
    subject: string,
    body: object,
  ): Promise<void> => {
    const client = await connect({
      servers: at.map(({ address }) => `${address}:4222`),
      user,
      pass: user,
      tls: { caFile: ca },
      reconnect: false,
      timeout: WRITE_MS,
    });
    try {
      const reply = await client.request(subject, JSON.stringify(body), { timeout: WRITE_MS });
      assert.doesNotMatch(reply.string(), /"error"/);
    } finally {
      await client.close();
    }
  };
  return {
    id: 'nats',
    needs: { [NATS]: 'nats-server 2.11 or later in NATS' },
    version: [NATS, '--version'],
    size: 5,
    programs: async (member, all) => {
      const { name, address, folder } = member;
      const routes = all.map((each) => `"nats://${each.address}:6222"`);
      const lines = [
        `server_name: ${nameOf(member)}`,
        `server_tags: [${['m1', 'm2', 'm3'].includes(name) ? 'orders' : 'other'}]`,
        `pid_file: "${folder}/pid"`,
        `listen: "${address}:4222"`,
        `https: "${address}:8222"`,
        `tls { cert_file: "${cert}", key_file: "${key}" }`,
        'accounts { shop { jetstream: enabled, users: [{ user: app, password: app }] }',
        '  SYS { users: [{ user: admin, password: admin }] } }',
        'system_account: SYS',
        `jetstream { store_dir: "${folder}/data", max_mem: 64M, max_file: 256M }`,
        `cluster { name: q, listen: "${address}:6222", routes: [${routes.join()}] }`,
      ];
      await writeFile(`${folder}/nats.conf`, lines.join('\n'));
      return [[NATS, '-c', `${folder}/nats.conf`]];
    },
    join: (all) =>
      request(all, 'app', '$JS.API.STREAM.CREATE.orders', {
        name: 'orders',
        subjects: ['orders'],
        num_replicas: 3,
        placement: { tags: ['orders'] },
      }),
    cluster: ([seed]) => ({ seeds: [`${seed?.address}:8222`], scheme: 'https', tls_config: { ca_file: ca } }),
    write: (running) => request(running, 'app', 'orders', { VALUE }),
    clientPort: 4222,
    replicationPort: 6222,
    reloadCertificate: async ({ folder }) =>
      process.kill(Number(await readFile(`${folder}/pid`, 'utf8')), 'SIGHUP'),
    membership: {
      add: async (member) => added.add(member),
      remove: (member, others) => request(others, 'admin', '$JS.API.SERVER.REMOVE', { peer: nameOf(member) }),
    },
    restore: async (all, whileStopped) => {
      const copy = (from: string, to: string) => async () => {
        for (const { folder } of all) {
          await rm(`${folder}/${to}`, { recursive: true, force: true });
          await cp(`${folder}/${from}`, `${folder}/${to}`, { recursive: true });
        }
      };
      await copy('data', 'backup')();
      await whileStopped(copy('backup', 'data'));
    },
  };
};
