import assert from 'node:assert/strict';
import { test } from 'node:test';
import { unzipSync } from 'node:zlib';

import { BufferedResponse } from './buffered-response.ts';
import { compressed } from './compressed.ts';

test('a response of any size keeps its status and content, in an encoding that the client accepts', async () => {
  const encodings = {
    'gzip, br': 'gzip',
    'br, gzip': 'gzip',
    'gzip;q=0, deflate': 'deflate',
    'gzip;q=0': null,
    '': null,
  };
  for (const [accepted, encoding] of Object.entries(encodings))
    for (const length of [10, 5000, 100_000]) {
      const sent = Buffer.alloc(length, '1');
      const response = await compressed(
        new Request('http://localhost/api/x', { headers: { 'accept-encoding': accepted } }),
        new BufferedResponse([sent], { 'content-type': 'application/json' }, 201).clone(),
      );
      const [body, used] = [
        Buffer.from(await response.arrayBuffer()),
        response.headers.get('content-encoding'),
      ];
      assert.deepEqual([response.status, used], [201, length === 10 ? null : encoding]);
      assert.deepEqual(used === null ? body : unzipSync(body), sent);
      assert.equal(Number(response.headers.get('content-length') ?? body.length), body.length);
    }
});
