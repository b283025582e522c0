import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';

import { PEER_HEADER, PEER_PATH } from '../network/peer-client.ts';
import { createGateway } from './gateway.ts';

test('only the right proof opens the calls between replicas', async (t) => {
  const status = t.mock.fn(() => 'well');
  const gateway = createGateway({
    isLeading: () => true,
    upstream: () => null,
    isProof: (header) => header === 'right',
    calls: new Map([['status', status]]),
  });
  const port = await freePort();
  const server = createServer(gateway.respond).listen(port, '127.0.0.1');
  t.after(() => server.close().closeAllConnections());
  await once(server, 'listening');
  const ask = (headers: Record<string, string>): Promise<Response> =>
    fetch(`http://127.0.0.1:${port}${PEER_PATH}status`, { method: 'POST', body: 'null', headers });

  assert.equal((await ask({})).status, 403);
  for (const proof of ['', 'wrong']) assert.equal((await ask({ [PEER_HEADER]: proof })).status, 403);
  assert.equal(status.mock.callCount(), 0);
  assert.equal(await (await ask({ [PEER_HEADER]: 'right' })).json(), 'well');
});
