import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { test } from 'node:test';

import { currentResponse, superviseHttpServer } from './server.ts';

/** More than the buffers of a connection hold. */
const LARGE = Buffer.alloc(64 * 1024 * 1024, '.');

test('disconnects a client that does not read its response, but not a quiet stream with its own limit', async (t) => {
  const cut = Promise.withResolvers<void>();
  const server = createServer((request, response) => {
    if (request.url === '/large') {
      response.once('close', cut.resolve);
      response.end(LARGE);
      return;
    }
    currentResponse()?.setTimeout(60_000);
    response.write('hello');
    void cut.promise.then(() => response.end(', still here'));
  });
  superviseHttpServer(server, 200);
  t.after(() => server.close().closeAllConnections());
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const open = (path: string): Socket => {
    const client = connect((server.address() as AddressInfo).port, '127.0.0.1');
    client.on('error', () => undefined); // the server may cut the connection
    client.write(`GET ${path} HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n`);
    return client;
  };
  const stream = open('/stream').setEncoding('utf8');
  await once(stream, 'readable');
  open('/large').pause();
  await cut.promise;
  assert.match((await stream.toArray()).join(''), /still here/);
});
