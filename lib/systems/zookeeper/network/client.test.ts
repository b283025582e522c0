import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { checkOnce } from '#lib/systems/testdata/client-check.ts';

const reply = (xid: number, code: number): Buffer => {
  const bytes = Buffer.alloc(20);
  bytes.writeInt32BE(16);
  bytes.writeInt32BE(xid, 4);
  bytes.writeInt32BE(code, 16);
  return bytes;
};
const SESSION = Buffer.concat([Buffer.of(0, 0, 0, 37), Buffer.alloc(37, 1)]);

/** @returns what a read makes of these replies, and the last operation among its first bytes */
const readFrom = async (t: TestContext, ...replies: Buffer[]) => {
  let lastOperation = 0;
  const server = createServer((socket) =>
    socket
      .on('error', () => undefined)
      .once('data', (bytes: Buffer) => {
        if (bytes.toString() === 'srvr') return socket.end('Mode: read-only\n');
        lastOperation = bytes.readInt32BE(bytes.length - 4);
        return socket.end(Buffer.concat(replies));
      }),
  ).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const fallback = { kind: 'tcp', host: '127.0.0.1', port, send: 'srvr' } as const;
  const { outcome, did } = await checkOnce({ system: 'zookeeper', port, fallback });
  return { result: `${outcome} ${did}`, lastOperation };
};

test('a read asks to close its session before it waits for any reply', async (t) => {
  assert.deepEqual(await readFrom(t, SESSION, reply(1, -101), reply(2, 0)), {
    result: 'ok read',
    lastOperation: -11,
  });
});

test('a server that wants another login, or has no quorum, fails no read', async (t) => {
  assert.equal((await readFrom(t, SESSION, reply(1, -124))).result, 'ok connect');
  assert.equal((await readFrom(t)).result, 'ok connect');
  assert.equal((await readFrom(t, SESSION, reply(1, -127))).result, 'failed read');
});
