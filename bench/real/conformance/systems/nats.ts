import assert from 'node:assert/strict';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, readFile, rm, writeFile } from 'node:fs/promises';
import { connect as connectTcp } from 'node:net';
import { connect as connectTls, createSecureContext } from 'node:tls';

import { connect } from '@nats-io/transport-node';
import type { NatsConnection } from '@nats-io/transport-node';
import { z } from 'zod';

import { MAX_CONNECTIONS, run, VALUE, WRITE_MS, WRITER } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';

const NATS = process.env.NATS ?? '/usr/sbin/nats-server';

const CURL = '/usr/bin/curl';
const Stream = z.object({
  name: z.string(),
  cluster: z.object({ leader: z.string().optional() }).optional(),
});
const Jsz = z.object({ account_details: z.array(z.object({ stream_detail: z.array(Stream).default([]) })) });
const secureContext = createSecureContext({ ecdhCurve: 'X25519' }); // the cheapest handshake
const STREAM = 'quorate-write-check';

/** A user who may only publish to these subjects, and get the replies. */
const userOf = (user: string, password: string, ...subjects: string[]): object => ({
  user,
  password,
  permissions: { publish: subjects, subscribe: ['_INBOX.>'] },
});

const reload = async ({ folder }: Member): Promise<unknown> =>
  process.kill(Number(await readFile(`${folder}/pid`, 'utf8')), 'SIGHUP');

/** Five servers and a stream on the first three, so that the stream stops before the meta group does. */
export const secured: Secured = ({ ca, cert, key, passwordFile, folder: shared }) => {
  const writeUsers = (password: string): Promise<void> => {
    const users = [
      { user: 'app', password: 'app' },
      userOf('quorate', password, '$JS.API.INFO'),
      userOf(
        WRITER.username,
        WRITER.password,
        STREAM,
        `$JS.API.STREAM.INFO.${STREAM}`,
        `$JS.API.STREAM.CREATE.${STREAM}`,
      ),
    ];
    return writeFile(`${shared}/users.conf`, `users: ${JSON.stringify(users)}`);
  };
  const connectTo = (at: readonly Member[], user: 'app' | 'admin'): Promise<NatsConnection> =>
    connect({
      servers: at.map(({ address }) => `${address}:4222`),
      noRandomize: true,
      user,
      pass: user,
      tls: { caFile: ca },
      reconnect: false,
      timeout: WRITE_MS,
    });
  /** The name of a removed server is barred for five minutes. */
  const added = new Set<Member>();
  const nameOf = (member: Member): string => (added.has(member) ? `${member.name}-new` : member.name);
  const request = async (
    at: readonly Member[],
    user: 'app' | 'admin',
    subject: string,
    body: object,
  ): Promise<void> => {
    const client = await connectTo(at, user);
    try {
      const reply = await client.request(subject, JSON.stringify(body), { timeout: WRITE_MS });
      assert.doesNotMatch(reply.string(), /"error"/);
    } finally {
      await client.close();
    }
  };
  return {
    id: 'nats',
    needs: { [NATS]: 'nats-server 2.11 or later in NATS', [CURL]: 'curl' },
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
        `max_connections: ${MAX_CONNECTIONS}`,
        'accounts { shop { jetstream: enabled, include "../users.conf" }',
        '  SYS { users: [{ user: admin, password: admin }] } }',
        'system_account: SYS',
        `jetstream { store_dir: "${folder}/data", max_mem: 64M, max_file: 256M }`,
        all.length > 1 ? `cluster { name: q, listen: "${address}:6222", routes: [${routes.join()}] }` : '',
      ];
      if (!existsSync(`${shared}/users.conf`)) await writeUsers('unset');
      await writeFile(`${folder}/nats.conf`, lines.join('\n'));
      return [[NATS, '-c', `${folder}/nats.conf`]];
    },
    join: (all) =>
      request(all, 'app', '$JS.API.STREAM.CREATE.orders', {
        name: 'orders',
        subjects: ['orders'],
        num_replicas: Math.min(3, all.length),
        ...(all.length > 1 ? { placement: { tags: ['orders'] } } : {}),
      }),
    cluster: ([seed]) => ({
      seeds: [`${seed?.address}:8222`],
      scheme: 'https',
      tls_config: { ca_file: ca },
      nats: { basic_auth: { username: 'quorate', password_file: passwordFile }, tls_config: { ca_file: ca } },
    }),
    setPassword: async (password, all) => {
      await writeUsers(password);
      await Promise.all(all.map(reload));
    },
    writeCheck: async () => ({ basic_auth: WRITER }),
    // That of the stream, which takes the client's writes.
    leads: async (member) => {
      const url = `https://${member.address}:8222/jsz?streams=true`;
      const jsz = await run([CURL, '--silent', '--fail', '--noproxy', '*', '--cacert', ca, url], WRITE_MS);
      const streams = Jsz.parse(JSON.parse(jsz)).account_details.flatMap((each) => each.stream_detail);
      return streams.some(({ name, cluster }) => name === 'orders' && cluster?.leader === nameOf(member));
    },
    // Hundreds of the library's clients would keep this process busy.
    holdConnection: async ({ address: host }, signal) => {
      const socket = connectTcp({ host, port: 4222, signal });
      await once(socket, 'data');
      const secure = connectTls({ socket, secureContext, rejectUnauthorized: false });
      secure.write('CONNECT {"user":"app","pass":"app","verbose":false}\r\n');
      await once(
        secure.on('data', () => secure.write('PONG\r\n')),
        'close',
      );
    },
    write: (running) => request(running, 'app', 'orders', { VALUE }),
    clientPort: 4222,
    replicationPort: 6222,
    reloadCertificate: reload,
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
