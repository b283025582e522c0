import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { serveHttp } from '#lib/systems/testdata/login-servers.ts';

test('a small installation loads only the libraries that it uses', async (t) => {
  const port = await serveHttp(() => [200]);
  const heartbeats = [{ name: 'shop', static_configs: [{ targets: [`http://127.0.0.1:${port}/`] }] }];
  const product = await startProduct({
    config: JSON.stringify({ heartbeats }),
    env: { NODE_DEBUG: 'module' },
  });
  t.after(() => product.stop());
  await eventually(
    'the check is up',
    async () => (await product.get<ClusterDto>('/api/clusters/shop')).members[0]?.state === 'up',
  );
  const loaded = product.output().matchAll(/ load "[^"]*dist\/libraries\/(.+?)\.cjs"/g);
  // Once for each thread. `data` has undici from its start, for notifications.
  assert.deepEqual(Array.from(loaded, ([, name]) => name).sort(), ['re2js', 're2js', 'undici', 'yaml']);
});
