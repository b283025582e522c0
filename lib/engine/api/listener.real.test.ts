import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { request } from 'node:http';
import type { IncomingMessage, RequestOptions } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { eventually } from '#bench/harness/wait.ts';

import { serveMetrics } from '../testdata/servers.ts';

const MATCH = 'match[]=queued';

const running = new AsyncDisposableStack();
let product: Product;
before(async () => {
  const series = Array.from({ length: 200 }, (_, i) => `queued{queue="${i}"} 1\n`).join('');
  const target = await serveMetrics(() => series);
  running.defer(target.stop);
  const job = { job_name: 'app', scrape_interval: '2s', static_configs: [{ targets: [target.address] }] };
  product = await startProduct({ config: JSON.stringify({ scrape_configs: [job] }) });
  running.defer(async () => void (await product.stop()));
  await eventually('the target is scraped', async () =>
    JSON.stringify(await product.get(`/api/v1/series?${MATCH}`)).includes('"199"'),
  );
});
after(() => running.disposeAsync());

/** Sends a path exactly as written, and leaves the response encoded. `fetch` does neither. */
const send = async (path: string, options: RequestOptions = {}, body?: string) => {
  const { hostname, port } = new URL(product.url);
  const sent = request({ hostname, port, path, agent: false, ...options }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage]; // the argument of that event
  return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
};

test('large responses are compressed for clients that accept gzip, with the same content', async () => {
  const range = '/api/v1/query_range?query=vector(1)&start=1&end=9000&step=1';
  for (const path of [range, `/api/v1/series?${MATCH}`, `/federate?${MATCH}`, '/metrics']) {
    const plain = await send(path, { headers: { 'accept-encoding': 'identity' } });
    const zipped = await send(path, { headers: { 'accept-encoding': 'gzip' } });
    assert.deepEqual(
      [plain.headers['content-encoding'], zipped.headers['content-encoding']],
      [undefined, 'gzip'],
      path,
    );
    assert.ok(zipped.body.length < plain.body.length / 2, path);
    if (path === range) assert.deepEqual(gunzipSync(zipped.body), plain.body);
  }
});

test('a request that is rejected before it reaches its route gets a JSON error, even if the route returns text', async () => {
  const { status, headers } = await send(`/federate?${MATCH}`, { headers: { host: 'foreign.example' } });
  assert.deepEqual([status, headers['content-type']], [403, 'application/json']);
});

test('a malformed path gets a response that names the problem', async () => {
  const post = { method: 'POST', headers: { 'content-type': 'application/json' } };
  for (const { status, body } of [
    await send('/api/nodes/%zz'),
    await send('/api/heartbeats/%ff', post, '{}'),
  ]) {
    assert.equal(status, 400);
    assert.match(body.toString(), /is not valid percent-encoded UTF-8/);
  }
});

test('a page that doesn’t exist has the status of an error', async () => {
  for (const [path, status] of [
    ['/nodes/%zz', 400],
    ['/%ff', 400],
    ['/nodes/nobody', 404],
    ['/clusters/constructor', 404],
    ['/rules/..%2f', 404],
  ] as const)
    assert.equal((await send(path)).status, status, path);
});

test(
  'promtool can query Quorate like a Prometheus server',
  { skip: isMissing('promtool') && 'not installed: promtool' },
  async () => {
    const query = async (...args: string[]) =>
      (await promisify(execFile)('promtool', ['query', ...args])).stdout;
    assert.match(await query('instant', product.url, 'queued{queue="7"}'), /^queued\{.*queue="7"\} => 1 @\[/);
    assert.match(
      await query('series', '--match=up{job="app"}', product.url),
      /^\{__name__="up", .*job="app"/,
    );
    assert.match(await query('labels', product.url, 'job'), /^app$/m);
  },
);
