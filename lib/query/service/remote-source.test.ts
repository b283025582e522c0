import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';

import { createRemoteSource } from './remote-source.ts';

test('a response of remote_read that would fill the memory is a warning', async (t) => {
  // The length before compression, 2 GiB, and the first of the bytes.
  const body = Buffer.from([0x80, 0x80, 0x80, 0x80, 0x08, 0x00, 0x0a]);
  const server = createServer((_request, response) => response.end(body)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  const source = createRemoteSource({
    connector: createConnector(),
    scheduler: createScheduler({ mono: () => performance.now() }),
    servers: () => [
      {
        name: 'store',
        url: `http://127.0.0.1:${port}/api/v1/read`,
        access: OPEN_ACCESS,
        timeoutMs: 10_000,
        readsRecent: true,
        requiredMatchers: {},
        filtersExternalLabels: false,
      },
    ],
    externalLabels: () => ({}),
    oldest: () => 0,
  });
  const warnings: string[] = [];
  const wanted = [{ matchers: [], from: 0, to: 1 }];
  await source.read(wanted, { select: () => [] }, new AbortController().signal, (text) =>
    warnings.push(text),
  );
  assert.deepEqual(warnings, ['remote_read store: the body is larger than 134217728 bytes']);
});
