import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { closeSync, mkdtempSync, openSync, readFileSync, rmSync } from 'node:fs';
import { connect, createServer, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import type { TestContext } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';

import { RequestWriter } from './request-writer.ts';

/** Connects a writer, which writes its first request while connecting. */
const connected = async (t: TestContext, writer: RequestWriter) => {
  const server = createServer();
  t.after(() => server.close());
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const address = server.address();
  assert.ok(typeof address === 'object' && address !== null);
  const socket = connect(address.port, '127.0.0.1');
  writer.hold(socket);
  writer.write();
  const [peer] = await once(server, 'connection');
  assert.ok(peer instanceof Socket);
  t.after(() => [socket, peer].forEach((each) => each.destroy()));
  while (socket.writableLength > 0) await nextTurn();
  return { socket, peer };
};

test('writers that share memory each write their own request', async (t) => {
  const requests = [5000, 3000, 1000, 20_000, 10].map((bytes) => randomBytes(bytes));
  for (const [request, writer] of requests.map((each) => [each, new RequestWriter(each)] as const)) {
    const { socket, peer } = await connected(t, writer);
    writer.write();
    socket.end();
    assert.deepEqual(await buffer(peer), Buffer.concat([request, request]));
  }
});

test('later requests bypass the stream', { skip: process.platform === 'win32' }, async (t) => {
  const writer = new RequestWriter(Buffer.from('ping'));
  const { socket, peer } = await connected(t, writer);
  writer.write();
  assert.equal(socket.bytesWritten, 4);
  socket.end();
  assert.equal(String(await buffer(peer)), 'pingping');
});

test('requests arrive whole and in order at a server that reads slowly', async (t) => {
  const request = randomBytes(100_003);
  const writer = new RequestWriter(request);
  const { socket, peer } = await connected(t, writer);
  let count = 1;
  for (; socket.writableLength < 200 * request.length; count += 1) writer.write();
  const received: Buffer[] = [];
  const last = count + 200;
  // After a read, the operating system has room for a request to overtake those in the stream.
  peer.on('data', (chunk: Buffer) => {
    received.push(chunk);
    if (count === last) return;
    writer.write();
    if ((count += 1) === last) socket.end();
  });
  await once(peer, 'end');
  assert.ok(Buffer.concat(received).equals(Buffer.concat(Array.from({ length: count }, () => request))));
});

test('a file that gets the descriptor of a closed socket is never written to', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'request-writer-'));
  t.after(() => rmSync(folder, { recursive: true }));
  const file = path.join(folder, 'other');
  const writer = new RequestWriter(Buffer.from('ping'));
  const { socket } = await connected(t, writer);
  socket.destroy();
  const descriptors = Array.from({ length: 50 }, () => openSync(file, 'a'));
  writer.write();
  descriptors.forEach((descriptor) => closeSync(descriptor));
  assert.equal(readFileSync(file, 'utf8'), '');
});

test('a write to a connection that was reset is an error of the socket, with its reason', async (t) => {
  const writer = new RequestWriter(Buffer.from('ping'));
  const { socket, peer } = await connected(t, writer);
  peer.resetAndDestroy();
  writer.write();
  const [error] = await once(socket, 'error');
  assert.equal(error.code, 'ECONNRESET');
});
