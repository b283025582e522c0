import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { pipeToNodeResponse } from 'next/dist/server/pipe-readable.js';

import { openEventStream } from './event-stream.ts';
import type { EventStream } from './event-stream.ts';
import { superviseHttpServer } from './server.ts';

/** Starts a server that streams responses like Next, and connects a client to it. */
const openStream = async (
  t: TestContext,
): Promise<{ client: Socket; stream: EventStream; ended: Promise<void> }> => {
  const server = createServer();
  superviseHttpServer(server);
  t.after(() => server.close().closeAllConnections());
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const opened = Promise.withResolvers<EventStream>();
  const ended = Promise.withResolvers<void>();
  server.on('request', (_request, response) => {
    const left = new AbortController();
    response.once('close', () => left.abort());
    const stream = openEventStream(left.signal, ended.resolve);
    assert.ok(stream.response.body !== null);
    void pipeToNodeResponse(stream.response.body, response);
    opened.resolve(stream);
  });
  const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
  client.on('error', () => undefined); // the server may cut the connection
  client.write('GET / HTTP/1.1\r\nHost: a\r\n\r\n');
  return { client, stream: await opened.promise, ended: ended.promise };
};

const FRAME = new Uint8Array(64 * 1024).fill(46);
const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

test('disconnects a client that never reads instead of buffering without limit', async (t) => {
  const { client, stream, ended } = await openStream(t);
  client.pause();
  let sent = 0;
  let isOver = false;
  void ended.then(() => (isOver = true));
  while (!isOver && sent < 64 * 1024 * 1024) {
    stream.send(FRAME);
    sent += FRAME.byteLength;
    await turn();
  }
  assert.ok(isOver, `${sent} bytes wait for it`);
  client.resume();
  await once(client, 'close');
});

test('sends everything to a client that reads, until it disconnects', async (t) => {
  const { client, stream, ended } = await openStream(t);
  let received = 0;
  client.on('data', (chunk: Buffer) => (received += chunk.byteLength));
  for (let sent = 0; sent < 16 * 1024 * 1024; sent += FRAME.byteLength) {
    stream.send(FRAME);
    while (received < sent) await turn();
  }
  client.destroy();
  await ended;
});
