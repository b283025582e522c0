import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { after } from 'node:test';

import { serve } from '#lib/engine/testdata/servers.ts';

import { HELLO, PONG } from '../ceph/testdata/pong.ts';
import { startKafkaNode } from '../kafka/testdata/kafka-node.ts';
import { serveMongodb } from '../mongodb/testdata/server.ts';
import { GALERA_STATUS, serveMysql } from '../mysql/testdata/server.ts';
import { serveSerf } from '../serf/testdata/agent.ts';

/** Servers that go along with a client until it has logged in. Each returns its port on loopback. */

export const listen = async (onSocket: (socket: Socket) => void): Promise<number> => {
  const server = createServer((socket) => onSocket(socket.on('error', () => undefined))).listen(0, '127.0.0.1');
  await once(server, 'listening');
  after(() => server.close());
  return (server.address() as AddressInfo).port;
};

type Reply = readonly [status: number, body?: string, headers?: Record<string, string>];

export const serveHttp = async (reply: (path: string, authorization?: string) => Reply): Promise<number> => {
  const { address, stop } = await serve(({ url = '', headers: { authorization } }, response) => {
    const [status, body = '{}', headers] = reply(url, authorization);
    response.writeHead(status, headers).end(body);
  });
  after(stop);
  return Number(address.split(':')[1]);
};

const packet = (type: string, ...parts: readonly (string | readonly number[])[]): Buffer => {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  return Buffer.concat([Buffer.from(type), Buffer.of(0, 0, 0, body.length + 4), body]);
};

export const SERVERS = {
  http: () => serveHttp(() => [200]),
  /** With authentication, and without a status that would identify it. */
  etcd: () =>
    serveHttp((path, authorization) => {
      if (path === '/v3/auth/authenticate') return [200, '{"token":"a.1"}'];
      if (!path.startsWith('/v3/')) return [['/metrics', '/health'].includes(path) ? 200 : 404];
      return authorization === undefined ? [400, '{"message":"etcdserver: user name is empty"}'] : [200];
    }),
  /** Four-letter words get one line. Each record of ZooKeeper's protocol gets its id and zeros, which is a success. */
  zookeeper: () =>
    listen((socket) =>
      socket.on('data', (bytes: Buffer) => {
        if (bytes[0] !== 0 || bytes[1] !== 0) return void socket.end('?\n');
        for (let at = 0; at + 8 <= bytes.length; at += 4 + bytes.readUInt32BE(at))
          socket.write(Buffer.concat([Buffer.of(0, 0, 0, 16), bytes.subarray(at + 4, at + 8), Buffer.alloc(12)]));
      }),
    ),
  redis: () =>
    listen((socket) => socket.once('data', () => socket.end('-NOAUTH Authentication required.\r\n'.repeat(2)))),
  /** Has no TLS, asks for the password in clear text, and rejects it. */
  postgresql: () =>
    listen((socket) =>
      socket.on('data', (bytes: Buffer) => {
        if (bytes.length === 8) socket.write('N');
        else if (bytes[0] === 0) socket.write(packet('R', [0, 0, 0, 3]));
        else socket.end(packet('E', 'SFATAL\0C28P01\0Mno\0\0'));
      }),
    ),
  ceph: () => listen((socket) => socket.once('data', () => socket.write(PONG)).write(HELLO)),
  mysql: async () => {
    const { port, close } = await serveMysql(GALERA_STATUS);
    after(close);
    return port;
  },
  kafka: async (password: string) => {
    const offered = ['PLAIN', 'OAUTHBEARER'];
    return (await startKafkaNode({ role: 'controller', sasl: { offered, accepted: offered, password } })).port;
  },
  mongodb: async () => {
    const { port } = await serveMongodb(({ saslStart, payload }) => {
      const nonce = atob(typeof payload === 'string' ? payload : '').split(',r=')[1];
      return saslStart === undefined
        ? { ok: 1 }
        : { ok: 1, conversationId: 1, payload: Buffer.from(`r=${nonce},s=c2FsdA==,i=4096`) };
    });
    return port;
  },
  serf: () => serveSerf((command) => (['handshake', 'auth'].includes(command) ? [] : [{}])),
} satisfies Record<string, (password: string) => Promise<number>>;

/** Passes connections on to a port. @returns its own port, and what each client has sent so far */
export const record = async (target: number): Promise<{ port: number; sent: string[] }> => {
  const sent: string[] = [];
  const port = await listen((client) => {
    const index = sent.push('') - 1;
    const server = connect(target, '127.0.0.1').on('error', () => client.destroy());
    client.allowHalfOpen = true;
    client.on('data', (bytes: Buffer) => (sent[index] += bytes.toString('latin1')));
    client.on('close', () => server.destroy());
    client.setNoDelay().pipe(server.setNoDelay()).pipe(client);
  });
  return { port, sent };
};
