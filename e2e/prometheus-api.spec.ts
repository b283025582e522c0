import { execFile } from 'node:child_process';
import { get } from 'node:http';
import { promisify } from 'node:util';

import { isMissing } from '#bench/harness/program.ts';
import { eventually } from '#bench/harness/wait.ts';

import { expect, test } from './sample.ts';
import type { Sample } from './sample.ts';

const execute = promisify(execFile);
const MATCH = 'match[]={__name__=~"quorate_.*"}';

let product: Sample;
test.beforeEach(({ sample }) => {
  product = sample;
});

/** The size of a response on the wire and its content encoding. */
const onTheWay = (
  address: string,
  accepted: string,
): Promise<{ bytes: number; encoding: string | undefined }> =>
  new Promise((resolve, reject) => {
    get(`${product.url}${address}`, { headers: { 'accept-encoding': accepted } }, (response) => {
      let bytes = 0;
      response.on('data', (chunk: Buffer) => (bytes += chunk.length));
      response.on('end', () => resolve({ bytes, encoding: response.headers['content-encoding'] }));
    }).on('error', reject);
  });

test('large responses are compressed for clients that accept gzip, with the same content', async () => {
  const range = '/api/v1/query_range?query=vector(1)&start=1&end=9000&step=1';
  for (const address of [range, `/api/v1/series?${MATCH}`, `/federate?${MATCH}`, '/metrics']) {
    const plain = await onTheWay(address, 'identity');
    const zipped = await onTheWay(address, 'gzip');
    expect([plain.encoding, zipped.encoding], address).toEqual([undefined, 'gzip']);
    expect(zipped.bytes, address).toBeLessThan(plain.bytes / 2);
  }
  const large = await fetch(product.url + range, { headers: { 'accept-encoding': 'gzip' } });
  expect(await large.json()).toMatchObject({ data: { result: [{ values: { length: 9000 } }] } });
});

test('a request that is rejected before it reaches its route gets a JSON error, even if the route returns text', async () => {
  const headers = { host: 'foreign.example' };
  const type = await new Promise<string | undefined>((resolve, reject) => {
    get(`${product.url}/federate?match[]=up`, { headers }, (response) => {
      response.resume();
      resolve(response.headers['content-type']);
    }).on('error', reject);
  });
  expect(type).toBe('application/json');
});

test('promtool can query Quorate like a Prometheus server', async () => {
  test.skip(isMissing('promtool'), 'promtool is not installed');
  const run = async (...args: string[]) => (await execute('promtool', ['query', ...args])).stdout;
  await eventually('promtool shows the value', async () =>
    /^quorate_node_state\{.*node="kv-1", state="up".*\} => 1 @\[/.test(
      await run('instant', product.url, 'quorate_node_state{node="kv-1",state="up"}'),
    ),
  );
  expect(await run('series', '--match=up{job="kv"}', product.url)).toMatch(/^\{__name__="up", .*job="kv"/);
  expect(await run('labels', product.url, 'job')).toContain('kv');
});
