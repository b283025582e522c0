import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import type { Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import { TLSSocket } from 'node:tls';

import { makeCertificates } from '#bench/harness/etcd.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { systemClock as clock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { startKafkaNode } from '../kafka/testdata/kafka-node.ts';
import { connectMysql } from '../mysql/network/connection.ts';
import { GALERA_STATUS, serveMysql } from '../mysql/testdata/server.ts';
import { serveNats } from '../nats/testdata/server.ts';
import { servePrimary } from '../postgresql/testdata/scripted-primary.ts';
import { serveAmqp } from '../rabbitmq/testdata/server.ts';
import { checkOnce, WRITE } from '../testdata/client-check.ts';
import { probeEverySecond } from '../testdata/every-second.ts';
import { listen, SERVERS } from '../testdata/login-servers.ts';
import { probeOnce } from './probe-once.ts';

const SIZE = 50 * 2 ** 20;
const PART = Buffer.alloc(2 ** 16, 'x');
const LOGIN = { authorization: `Basic ${btoa('quorate:secret')}`, tls: null };
const TOO_LARGE = /answered more than \d+ MiB/;

const int32 = (value: number): Buffer => Buffer.from(value.toString(16).padStart(8, '0'), 'hex');
const bytes = (...parts: (string | Buffer | number[])[]): Buffer =>
  Buffer.concat(parts.map((part) => Buffer.from(part as string)));

/** How a response of 50 MiB begins. */
const HEADS = {
  mysql: bytes([0xff, 0xff, 0xff, 1, 0xff]),
  postgresql: bytes('E', int32(SIZE), 'M'),
  kafka: int32(SIZE),
  mongodb: bytes(int32(SIZE).reverse(), Buffer.alloc(8), int32(2013).reverse()),
  serf: bytes([0xdb], int32(SIZE)),
  nats: bytes(`MSG a 1 ${SIZE}\r\n`),
  rabbitmq: bytes([1, 0, 0], int32(SIZE)),
  elasticsearch: bytes(`HTTP/1.1 200 OK\r\ncontent-length: ${SIZE}\r\n\r\n`),
};

/** Sends a response that never ends, so that only a limit can end the request. */
const flood = (socket: Socket, head: Buffer): void => {
  socket.write(head);
  for (let sent = PART.length; sent < SIZE / 2; sent += PART.length) socket.write(PART);
};

/** Passes on what a server says, until the client's message with this number. */
const flooding = (port: number, head: Buffer, at: number): Promise<number> =>
  listen((client) => {
    const server = connect(port, '127.0.0.1').on('error', () => undefined);
    server.pipe(client);
    let count = 0;
    client.on('close', () => server.destroy());
    client.on('data', (part: Buffer) => {
      count += 1;
      if (count < at) server.write(part);
      else if (count === at) flood(client, head);
    });
  });

const ask = async (protocol: string, request: string, port: number, more = {}) => {
  const target = { kind: 'wire', protocol, request, host: '127.0.0.1', port, others: [], isTls: false };
  const { outcome, error, body } = await probeOnce(
    { ...target, access: LOGIN, ...more } as ProbeTarget,
    30_000,
    { clock, connector: createConnector() },
  );
  return { outcome, text: error ?? Buffer.from(body ?? []).toString() };
};

const mysql = async (t: { after(work: () => void): void }): Promise<number> => {
  const { port, close } = await serveMysql(GALERA_STATUS);
  t.after(close);
  return port;
};

const kafka = async (t: { after(work: () => unknown): void }): Promise<number> => {
  const node = await startKafkaNode({ role: 'controller' });
  t.after(node.stopListening);
  return node.port;
};

for (const [protocol, request, serve, messages, outcome] of [
  ['mysql', 'ping', mysql, [1, 2], 'ok'],
  ['postgresql', 'status', servePrimary, [2], 'ok'],
  ['kafka', 'member', kafka, [1, 2], 'http-status'],
  ['mongodb', 'hello', SERVERS.mongodb, [1], 'http-status'],
  ['serf', 'members', SERVERS.serf, [1, 2], 'http-status'],
] as const)
  test(`a probe of ${protocol} refuses a large response, and says so`, async (t) => {
    for (const at of messages) {
      const port = await flooding(await serve(t), HEADS[protocol], at);
      const answer = await ask(protocol, request, port, protocol === 'kafka' ? { access: OPEN_ACCESS } : {});
      assert.match(answer.text, TOO_LARGE);
      assert.equal(answer.outcome, outcome);
    }
  });

for (const [system, head, serve] of [
  ['galera', HEADS.mysql, mysql],
  ['postgresql', HEADS.postgresql, servePrimary],
  ['kafka', HEADS.kafka, kafka],
  ['mongodb', HEADS.mongodb, SERVERS.mongodb],
  ['nats', HEADS.nats, async () => (await serveNats({ info: { jetstream: true } })).port],
  ['rabbitmq', HEADS.rabbitmq, async () => (await serveAmqp()).port],
  ['elasticsearch', HEADS.elasticsearch, SERVERS.http],
] as const)
  test(`a client check of ${system} refuses a large response, which is no outage`, async (t) => {
    const port = await flooding(await serve(t), head, system === 'postgresql' ? 2 : 1);
    const { outcome, error } = await checkOnce({ system, port, access: LOGIN, write: WRITE });
    assert.match(error ?? '', TOO_LARGE);
    assert.equal(outcome, 'denied');
  });

test('the limit also holds for a login over TLS', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-tls-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const files = await makeCertificates(folder);
  const [cert, key] = [readFileSync(files.cert), readFileSync(files.key)];
  const secure = (socket: Socket, head: Buffer): void => {
    const tls = new TLSSocket(socket, { isServer: true, cert, key }).on('error', () => undefined);
    tls.once('data', () => flood(tls, head));
  };
  const ofPostgres = await listen((socket) =>
    socket.once('data', () => socket.write('S', () => secure(socket, HEADS.postgresql))),
  );
  assert.match((await ask('postgresql', 'status', ofPostgres)).text, TOO_LARGE);

  const plain = await mysql(t);
  const SSL_REQUEST_BYTES = 36;
  const ofMysql = await listen((socket) => {
    const server = connect(plain, '127.0.0.1').once('data', (greeting: Buffer) => {
      server.destroy();
      socket.write(greeting);
      socket.once('readable', () => {
        socket.read(SSL_REQUEST_BYTES);
        secure(socket, HEADS.mysql);
      });
    });
  });
  const unset = { ca: null, cert: null, key: null, serverName: null, minVersion: null, maxVersion: null };
  const access = { ...LOGIN, tls: { ...unset, insecure: true } };
  assert.match((await ask('mysql', 'ping', ofMysql, { isTls: true, access })).text, TOO_LARGE);
});

test('a long error text within the limit is shortened', async () => {
  const text = bytes('SFATAL\0C28000\0M', 'x'.repeat(2 ** 19), '\0\0');
  const port = await listen((socket) =>
    socket.on('data', (part: Buffer) =>
      socket.write(part.length === 8 ? 'N' : bytes('E', int32(text.length + 4), text)),
    ),
  );
  assert.match((await ask('postgresql', 'status', port)).text, /x{100}/);
  assert.ok((await ask('postgresql', 'status', port)).text.length < 1100);
});

test('a session may receive more than the limit in all', async () => {
  const { port, close } = await serveMysql(GALERA_STATUS, () => ['x'.repeat(2 ** 19)]);
  const stop = new AbortController();
  const place = { host: '127.0.0.1', port, isTls: false, access: LOGIN };
  const { rows } = await connectMysql(place, createConnector(), stop.signal, () => undefined);
  for (let round = 0; round < 6; round += 1) assert.equal((await rows('SELECT 1'))[0]?.[0]?.length, 2 ** 19);
  stop.abort();
  close();
});

test('a statement whose response is too large is held back, on a session that stays open', async (t) => {
  const rows = Array.from({ length: 50 }, () => ({ Connection_name: 'x'.repeat(100_000) }));
  const { port, queries, connections, close } = await serveMysql({}, (sql) =>
    sql.includes('SLAVES') ? { rows } : undefined,
  );
  t.after(close);
  const target = { kind: 'wire', protocol: 'mysql', request: 'replication', host: '127.0.0.1', port };
  const said = await probeEverySecond(
    { ...target, others: [], isTls: false, access: LOGIN } as ProbeTarget,
    25,
  );
  assert.match(said.at(-1) ?? '', TOO_LARGE);
  assert.deepEqual([queries.filter((sql) => sql.includes('SLAVES')).length, connections.length], [1, 2]);
});
