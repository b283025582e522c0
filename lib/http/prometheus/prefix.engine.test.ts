import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { respondToApi } from '#lib/engine/api/listener.ts';
import { engine } from '#lib/engine/testdata/engine.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { setEngine } from '#lib/engine/handle.ts';

setEngine(engine);
const server = await serve((request, response) => {
  if (!respondToApi(request, response)) response.writeHead(418).end();
});
after(server.stop);
const get = (path: string, init: RequestInit = {}): Promise<Response> =>
  fetch(`http://${server.address}${path}`, { redirect: 'manual', ...init });

test('Prometheus’s routes answer the same below /prometheus, and only they', async () => {
  for (const path of ['/api/v1/query?query=1&time=1', '/api/v1/label/job/values', '/-/healthy', '/metrics']) {
    const [plain, prefixed] = [await get(path), await get(`/prometheus${path}`)];
    assert.deepEqual([prefixed.status, await prefixed.text()], [200, await plain.text()], path);
  }
  const body = new URLSearchParams({ query: '1' });
  assert.equal((await get('/prometheus/api/v1/query', { method: 'POST', body })).status, 200);
  assert.equal((await get('/prometheus/api/users')).status, 418);
  const headers = { origin: 'https://elsewhere.example' };
  assert.equal((await get('/prometheus/api/v1/labels', { headers })).status, 403);
});

test('links to Prometheus’s pages of targets and of its store open ours', async () => {
  assert.equal((await get('/targets?search=a')).headers.get('location'), '/settings/targets');
  assert.match((await get('/prometheus/tsdb-status')).headers.get('location') ?? '', /^\/explore\?expr=topk/);
});
