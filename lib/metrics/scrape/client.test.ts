import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { gzipSync } from 'node:zlib';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createUndiciClient } from './client.ts';
import type { HttpResult, PendingRequest } from './client.ts';
import { createPlainClient } from './plain-client.ts';

const HEAD = 'HTTP/1.1 200 OK\r\nContent-Type: text/plain\r\n';

/** Both clients must behave the same. */
const CLIENTS = { undici: createUndiciClient, plain: createPlainClient };

/** A server that writes raw responses, and a client for it. */
const setUp = async (
  createClient: typeof createUndiciClient,
  t: TestContext,
  respond: (socket: Socket, request: string) => void,
  { scheme = 'http', access = OPEN_ACCESS }: { scheme?: string; access?: Access } = {},
) => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => {
    sockets.push(socket);
    socket.on('error', () => undefined);
    socket.on('data', (data) => respond(socket, data.toString('latin1')));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const host = `127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`;
  const clock = { now: 0 };
  const client = createClient(`${scheme}://${host}`, access, createConnector(), () => clock.now);
  t.after(() => {
    client.close();
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const send = (path: string, maxBytes: number, done: (result: HttpResult) => void): PendingRequest =>
    client.get({ url: new URL(`${scheme}://${host}${path}`), headers: { 'x-own': 'yes' }, maxBytes }, done);
  return {
    host,
    clock,
    client,
    sockets,
    send,
    get: (path = '/metrics', maxBytes = 1000) =>
      new Promise<HttpResult>((resolve) => void send(path, maxBytes, resolve)),
  };
};

const textOf = (result: HttpResult): string =>
  result.ok ? `${result.status} ${Buffer.from(result.body).toString()}` : result.error;

for (const [kind, createClient] of Object.entries(CLIENTS)) {
  test(`${kind}: scrapes a target over one connection, with its path, parameters, headers and credentials`, async (t) => {
    const requests: string[] = [];
    const { host, get, sockets } = await setUp(
      createClient,
      t,
      (socket, request) => {
        requests.push(request);
        socket.write(`${HEAD}Content-Length: 4\r\n\r\na ${requests.length}\n`);
      },
      { access: { ...OPEN_ACCESS, authorization: 'Bearer abc' } },
    );
    for (const n of [1, 2, 3]) assert.equal(textOf(await get('/m?module=a%20b')), `200 a ${n}\n`);
    assert.equal(sockets.length, 1);
    const [first = ''] = requests;
    assert.deepEqual(first.split('\r\n').toSorted(), [
      '',
      '',
      'GET /m?module=a%20b HTTP/1.1',
      'authorization: Bearer abc',
      'connection: keep-alive',
      `host: ${host}`,
      'x-own: yes',
    ]);
  });

  test(`${kind}: connects again if the target closed the connection between two scrapes`, async (t) => {
    const { get, sockets } = await setUp(createClient, t, (socket) => {
      socket.end(`${HEAD}Connection: close\r\nContent-Length: 4\r\n\r\na 1\n`);
    });
    for (let i = 0; i < 3; i += 1) assert.equal(textOf(await get()), '200 a 1\n');
    assert.equal(sockets.length, 3);
  });

  test(`${kind}: reads a body however the target sends it`, async (t) => {
    const compressed = gzipSync('a 1\nb 2\n').toString('latin1');
    const answers: Readonly<Record<string, string>> = {
      '/chunks': `${HEAD}Transfer-Encoding: chunked\r\n\r\n1\r\na\r\n7\r\n 1\nb 2\n\r\n0\r\n\r\n`,
      '/until-end': `${HEAD}Connection: close\r\n\r\na 1\nb 2\n`,
      '/gzip': `${HEAD}Content-Encoding: gzip\r\nContent-Length: ${compressed.length}\r\n\r\n${compressed}`,
      '/early-hints': `HTTP/1.1 103 Early Hints\r\n\r\n${HEAD}Content-Length: 8\r\n\r\na 1\nb 2\n`,
    };
    const { get } = await setUp(createClient, t, (socket, request) => {
      const path = request.split(' ')[1] ?? '';
      socket.write(answers[path] ?? '', 'latin1');
      if (path === '/until-end') socket.end();
    });
    for (const path of Object.keys(answers)) assert.equal(textOf(await get(path)), '200 a 1\nb 2\n', path);
  });

  test(`${kind}: a body may have as many bytes as its limit, compressed or not, and no more`, async (t) => {
    const { get } = await setUp(createClient, t, (socket, request) => {
      const body = request.startsWith('GET /gzip') ? gzipSync('x'.repeat(100)) : Buffer.from('x'.repeat(100));
      const encoding = request.startsWith('GET /gzip') ? 'Content-Encoding: gzip\r\n' : '';
      socket.write(`${HEAD}${encoding}Content-Length: ${body.length}\r\n\r\n`);
      socket.write(body);
    });
    for (const path of ['/plain', '/gzip']) {
      assert.equal(textOf(await get(path, 100)), `200 ${'x'.repeat(100)}`);
      assert.match(textOf(await get(path, 99)), /^body is larger than 99 bytes; raise body_size_limit/);
      assert.equal(textOf(await get(path, 100)), `200 ${'x'.repeat(100)}`, 'the next scrape works again');
    }
  });

  /** Each line is the start of a response, and what the target's status says when its time is up. */
  for (const [what, scheme, response, error] of [
    ...(kind === 'plain'
      ? []
      : ([['doesn’t finish the connection', 'https', '', /^no connection to HOST after 10\.0 s$/]] as const)),
    ['doesn’t respond', 'http', '', /^no first byte from HOST after 10\.0 s$/],
    [
      'stops',
      'http',
      `${HEAD}Content-Length: 100\r\n\r\na 1\n`,
      /^body stopped at 4 bytes of 100 after 10\.0 s$/,
    ],
    [
      'never ends',
      'http',
      `${HEAD}Connection: close\r\n\r\na 1\n`,
      /^body stopped at 4 bytes after 10\.0 s$/,
    ],
  ] as const)
    test(`${kind}: says how far a scrape came if the target ${what}`, async (t) => {
      const reached = Promise.withResolvers<void>();
      const { host, clock, send } = await setUp(
        createClient,
        t,
        (socket) => socket.write(response, () => reached.resolve()),
        { scheme },
      );
      const results: HttpResult[] = [];
      const request = send('/metrics', 1000, (result) => results.push(result));
      await reached.promise;
      // The client reads what the server sent within a few turns of the event loop.
      for (let turn = 0; turn < 50; turn += 1) await new Promise((resolve) => setImmediate(resolve));
      clock.now = 10_000;
      request.expire();
      request.expire();
      assert.equal(results.length, 1);
      const [result] = results;
      assert.match((result?.ok === false ? result.error : 'ok').replace(host, 'HOST'), error);
    });

  test(`${kind}: says why a connection or a response failed`, async (t) => {
    const { get, client, host, sockets } = await setUp(createClient, t, (socket, request) => {
      if (request.startsWith('GET /garbage')) socket.end('what?\r\n\r\n');
      else if (request.startsWith('GET /cut')) socket.end(`${HEAD}Content-Length: 100\r\n\r\na 1\n`);
      else if (request.startsWith('GET /gzip'))
        socket.end(`${HEAD}Content-Encoding: gzip\r\nContent-Length: 4\r\n\r\na 1\n`);
      else socket.destroy();
    });
    for (const [path, error] of [
      ['/garbage', /^reading from HOST: /],
      ['/cut', /^reading from HOST: other side closed$/],
      ['/gzip', /^gzip body of HOST is damaged: incorrect header check$/],
      ['/reset', /^reading from HOST: /],
    ] as const)
      assert.match(textOf(await get(path)).replace(host, 'HOST'), error, path);
    assert.ok(sockets.length > 0);
    client.close();
    const closed = createServer().listen(0, '127.0.0.1');
    await once(closed, 'listening');
    const address = closed.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    closed.close();
    await once(closed, 'close');
    const nobody = createClient(`http://127.0.0.1:${port}`, OPEN_ACCESS, createConnector(), () => 0);
    const refused = await new Promise<HttpResult>((resolve) => {
      nobody.get({ url: new URL(`http://127.0.0.1:${port}/`), headers: {}, maxBytes: 10 }, resolve);
    });
    assert.match(textOf(refused), /^connect ECONNREFUSED 127\.0\.0\.1:\d+$/);
    nobody.close();
  });

  test(`${kind}: bodies that arrive at the same time stay apart`, async (t) => {
    const targets = await Promise.all(
      ['a', 'b', 'c'].map(async (name) => ({
        text: `${name} 1\n`.repeat(50_000), // more than is read at once
        ...(await setUp(createClient, t, (socket) => {
          socket.write(`${HEAD}Content-Length: 200000\r\n\r\n${`${name} 1\n`.repeat(50_000)}`);
        })),
      })),
    );
    for (let round = 0; round < 3; round += 1) {
      const areRight = targets.map(
        ({ client, host, text }) =>
          new Promise<boolean>((resolve) => {
            client.get({ url: new URL(`http://${host}/`), headers: {}, maxBytes: 200_000 }, (result) =>
              resolve(result.ok && Buffer.from(result.body).toString() === text),
            );
          }),
      );
      assert.deepEqual(await Promise.all(areRight), [true, true, true]);
    }
  });
}
