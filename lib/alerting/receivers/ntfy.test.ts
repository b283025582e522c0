import assert from 'node:assert/strict';
import { test } from 'node:test';

import { resolved, startVendor } from './testdata/vendor.ts';

test('publishes to the topic, with the token in the URL as password', async (t) => {
  const vendor = await startVendor(t);
  const url = `${vendor.url.replace('//', '//:tk_1@')}/push/my-alerts`;
  const { posted, path, headers, body } = await vendor.send('ntfy', { url });
  assert.equal(posted.error, null);
  assert.equal(path, '/push/');
  assert.equal(headers?.authorization, `Basic ${Buffer.from(':tk_1').toString('base64')}`);
  assert.deepEqual(body, {
    topic: 'my-alerts',
    title: '🔴 Critical: kv-1 is down <1 min & counting (+1 more)',
    message: '🔴 Critical: Disk *full* on [kv-2]',
    priority: 5,
    click: 'https://monitor.example/alerts',
  });
  const after = await vendor.send('ntfy', { url }, resolved);
  assert.match(JSON.stringify(after.body), /"title":"✅ Resolved after 5 min: .*"priority":3/);
});
