import assert from 'node:assert/strict';
import { test } from 'node:test';

import { firing, resolved, startVendor } from './testdata/vendor.ts';

test('posts an embed with one line for each alert', async (t) => {
  const vendor = await startVendor(t, { status: 204, body: '' });
  const settings = { webhook_url: `${vendor.url}/api/webhooks/1/X` };
  const { posted, path, body } = await vendor.send('discord', settings);
  assert.equal(posted.error, null);
  assert.equal(path, '/api/webhooks/1/X');
  assert.deepEqual(body, {
    embeds: [
      {
        title: '🔴 Critical: kv-1 is down <1 min & counting (+1 more)',
        description: [
          '🔴 Critical: Disk \\*full\\* on \\[kv-2\\]',
          '[Details](https://monitor.example/alerts)',
        ].join('\n'),
        color: 0xd92d20,
      },
    ],
  });
  const after = await vendor.send('discord', settings, resolved);
  assert.match(JSON.stringify(after.body), /✅ Resolved after 5 min: kv-1.*"color":1483594/);
});

test('keeps within the lengths that Discord accepts', async (t) => {
  const vendor = await startVendor(t);
  const [alert] = firing.alerts;
  assert.ok(alert !== undefined);
  const many = {
    ...firing,
    alerts: Array.from({ length: 500 }, () => ({ ...alert, annotations: { summary: 's'.repeat(140) } })),
    truncatedAlerts: 7,
  };
  const settings = { webhook_url: vendor.url, title: 'x'.repeat(300), username: 'Quorate' };
  const { body } = await vendor.send('discord', settings, many);
  const [, title = '', description = ''] =
    /"title":"(.*?)","description":"(.*?)","color"/.exec(JSON.stringify(body)) ?? [];
  assert.equal(title.length, 256);
  assert.ok(description.length > 3000 && description.length <= 4096 + 500, String(description.length));
  assert.match(description, /\\n… and 4\d\d more\\n\[Details\]/);
});
