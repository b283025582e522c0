import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { gunzipSync } from 'node:zlib';

import { loadConfig } from '#lib/settings/load.ts';
import { systemClock } from '#lib/runtime/clock.ts';

import { createTelemetry } from './telemetry.ts';

test('received spans and log lines also go to the servers of the configuration', async (context) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'telemetry-'));
  const bodies = new Map<string, string>();
  const both = Promise.withResolvers<void>();
  const server = createServer((request, response) => {
    void buffer(request).then((body) => {
      bodies.set(request.url ?? '', gunzipSync(body).toString());
      response.end();
      if (bodies.size === 2) both.resolve();
    });
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const loaded = loadConfig(
    `forward: { traces: [{ url: "http://127.0.0.1:${port}/spans" }], logs: [{ url: "http://127.0.0.1:${port}/lines" }] }`,
    'q.yml',
  );
  assert.ok(loaded.ok);
  const { services, run } = createTelemetry(
    { folder, config: loaded.config, aliases: [], start: { listen: '127.0.0.1:9320', isInsecure: false } },
    systemClock,
    () => assert.fail('nobody needs a token'),
  );
  const stopping = new AbortController();
  const running = run(stopping.signal);
  context.after(async () => {
    stopping.abort();
    await running;
    server.close();
    server.closeAllConnections();
    await rm(folder, { recursive: true });
  });

  const { push } = services;
  const post = (to: '/api/v2/spans' | '/loki/api/v1/push', body: object) =>
    push.receive({
      path: to,
      headers: { 'content-type': 'application/json' },
      body: Buffer.from(JSON.stringify(body)),
    });
  const us = Date.now() * 1000;
  await post('/api/v2/spans', [{ traceId: 'a1', id: 'b1', name: 'find cart', timestamp: us, duration: 5 }]);
  await post('/loki/api/v1/push', {
    streams: [{ stream: { node: 'n1' }, values: [[`${us}000`, 'no leader']] }],
  });
  await both.promise;
  assert.match(bodies.get('/spans') ?? '', /find cart/);
  assert.match(bodies.get('/lines') ?? '', /"node":"n1".*"no leader"/);
});
