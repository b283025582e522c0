import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { startQuorate } from '../testdata/quorate.ts';
import { serve } from '../testdata/servers.ts';
import { respondToApi } from './listener.ts';

const quorate = await startQuorate({ config: '{}\n' });
after(quorate.stop);
const server = await serve((request, response) => void respondToApi(request, response));
after(server.stop);
const base = `http://${server.address}`;

const HEADERS = ['content-type', 'content-encoding', 'cache-control', 'x-content-type-options'];

const seen = async (path: string, init: RequestInit, headers: Record<string, string>) => {
  const response = await fetch(base + path, { ...init, headers });
  return [response.status, ...HEADERS.map((name) => response.headers.get(name)), await response.text()];
};

const LONG = 'query=time()/7&start=1700000000&end=1700010000&step=1';
const REQUESTS: readonly (readonly [string, string | null])[] = [
  ['/api/v1/query?query=1%2B1&time=5', null],
  ['/api/v1/query?query=sum(', null],
  ['/api/v1/query', null],
  ['/api/v1/query?query=2&time=5', 'query=label_replace(vector(1),"城","ü","","")'],
  ['/api/v1/query_range?query=1&start=2&end=1&step=1', null],
  [`/api/v1/query_range?${LONG}`, null],
  ['/api/v1/query_range', LONG],
  ['/api/v1/query', `query=1&time=${'x'.repeat(20_000)}`],
];

test('a query has the same response with and without an Origin, compressed or not', async () => {
  await fetch(`${base}/api/v1/labels`); // finds the store ready
  for (const [path, form] of REQUESTS)
    for (const encoding of ['identity', 'gzip', 'gzip;q=0']) {
      const init = form === null ? {} : { method: 'POST', body: new URLSearchParams(form) };
      const headers = { 'accept-encoding': encoding };
      assert.deepEqual(
        await seen(path, init, headers),
        await seen(path, init, { ...headers, origin: base }),
        `${path} ${encoding}`,
      );
    }
});

test('a page of another site can’t query without an Origin either', async () => {
  const [status] = await seen('/api/v1/query?query=1', {}, { referer: 'https://evil.example/' });
  assert.equal(status, 403);
});
