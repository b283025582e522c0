import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

test('a shard that denies the write hides no shard that fails it', async (t) => {
  const ports: number[] = [];
  const range = (i: number) =>
    `*3\r\n:${i * 8192}\r\n:${i * 8192 + 8191}\r\n*2\r\n$9\r\n127.0.0.1\r\n:${ports[i]}\r\n`;
  for (const error of ['NOPERM no permissions', 'OOM command not allowed']) {
    const server = createServer((socket) =>
      socket
        .on('error', () => undefined)
        .once('data', (text) =>
          socket.write(text.includes('SLOTS') ? `*2\r\n${range(0)}${range(1)}` : `-${error}\r\n`),
        ),
    ).listen(0, '127.0.0.1');
    await once(server, 'listening');
    t.after(() => server.close());
    ports.push((server.address() as AddressInfo).port);
  }
  const { outcome, error } = await checkOnce({ system: 'redis-cluster', port: ports[0] ?? 0, write: WRITE });
  assert.deepEqual([outcome, error], ['failed', `127.0.0.1:${ports[1]}: OOM command not allowed`]);
});

/** Reads twice from a server that gives every `DBSIZE` this reply. @returns the results, and the requests */
const readTwice = async (t: TestContext, reply: string) => {
  const requests: string[] = [];
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('data', (text) => {
        requests.push(text.toString().trim());
        socket.end(text.includes('QUIT') ? '+OK\r\n' : `${reply}\r\n`);
      }),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  const target = { system: 'redis', port: (server.address() as AddressInfo).port };
  const [connector, clock] = [createConnector(), { ...systemClock, mono: () => 0 }];
  const results = [await checkOnce(target, clock, connector), await checkOnce(target, clock, connector)];
  return { results: results.map(({ outcome, did }) => `${outcome} ${did}`), requests };
};

test('a user that may not read still gets a new connection, and isn’t denied each time', async (t) => {
  assert.deepEqual(await readTwice(t, '-NOPERM no permissions'), {
    results: ['ok connect', 'ok connect'],
    requests: ['DBSIZE', 'QUIT'],
  });
});

test('a read fails at the limit of connections and during a script, but not while data is loaded', async (t) => {
  for (const [reply, expected] of [
    [':7', 'ok read'],
    ['-ERR max number of clients reached', 'unreachable read'],
    ['-BUSY Redis is busy running a script', 'failed read'],
    ['-LOADING Redis is loading the dataset in memory', 'ok connect'],
  ] as const)
    assert.deepEqual((await readTwice(t, reply)).results, [expected, expected]);
});
