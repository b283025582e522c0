import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, before, test } from 'node:test';

import { routes } from '#lib/engine/api/routes.ts';
import { setEngine } from '#lib/engine/handle.ts';
import { engine } from '#lib/engine/testdata/engine.ts';

import { createCors } from './cors.ts';

const GRAPHS = 'https://graphs.example';
const [ALLOW_ORIGIN, ALLOW_METHODS] = ['access-control-allow-origin', 'access-control-allow-methods'];

const server = createServer();
let url = '';
before(async () => {
  process.env.QUORATE_CORS_ORIGIN = String.raw`https://(graphs|wiki)\.example`;
  const { respondToApi } = await import('#lib/engine/api/listener.ts');
  setEngine(engine);
  server.on('request', respondToApi);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
after(() => server.close());

/** What a browser gets for a page of another site. */
const ask = async (
  path: string,
  origin: string,
  method = 'GET',
): Promise<readonly [number, string | null]> => {
  const response = await fetch(url + path, { method, headers: { origin, 'sec-fetch-site': 'cross-site' } });
  await response.text();
  return [response.status, response.headers.get(ALLOW_ORIGIN)];
};

test('pages of the sites in --web.cors.origin can query metrics, and no others', async () => {
  assert.deepEqual(await ask('/api/v1/query?query=1', GRAPHS), [200, GRAPHS]);
  assert.deepEqual(await ask('/api/v1/label/job/values', 'https://wiki.example'), [
    200,
    'https://wiki.example',
  ]);
  for (const origin of ['https://evil.example', `${GRAPHS}.evil.example`, `http://a.b/${GRAPHS}`, 'null'])
    assert.deepEqual(await ask('/api/v1/query?query=1', origin), [403, null], origin);
  const preflight = await fetch(`${url}/api/v1/query`, { method: 'OPTIONS', headers: { origin: GRAPHS } });
  assert.equal(preflight.headers.get(ALLOW_METHODS), 'GET, POST, OPTIONS');
  assert.equal(preflight.ok, true);
});

test('they can change nothing, and read nothing else', async () => {
  for (const [path, method] of [
    ['/api/nodes', 'GET'],
    ['/api/rules', 'POST'],
    ['/api/v1/write', 'POST'],
    ['/api/v1/otlp/v1/metrics', 'POST'],
    ['/api/v1/admin/tsdb/delete_series?match[]=up', 'POST'],
    ['/-/reload', 'POST'],
    ['/metrics', 'GET'],
  ] as const)
    assert.deepEqual(await ask(path, GRAPHS, method), [403, null], path);
  const corsHeaders = createCors('.*');
  for (const { method, path, form } of routes)
    if (method !== 'get' && form !== true)
      assert.equal(corsHeaders(new Request(url + path, { headers: { origin: GRAPHS } })), null, path);
});

test('without the option, no other site gets anything', () => {
  const corsHeaders = createCors('');
  assert.equal(corsHeaders(new Request(`${url}/api/v1/query`, { headers: { origin: GRAPHS } })), null);
});
