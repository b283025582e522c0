import assert from 'node:assert/strict';
import { test } from 'node:test';

import { resolved, startVendor } from './testdata/vendor.ts';

test('posts an adaptive card', async (t) => {
  const vendor = await startVendor(t, { status: 202, body: '' });
  const settings = { webhook_url: `${vendor.url}/workflows/X?sig=Y` };
  const { posted, path, body } = await vendor.send('msteams', settings);
  assert.equal(posted.error, null);
  assert.equal(path, '/workflows/X?sig=Y');
  assert.deepEqual(body, {
    type: 'message',
    attachments: [
      {
        contentType: 'application/vnd.microsoft.card.adaptive',
        contentUrl: null,
        content: {
          $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
          type: 'AdaptiveCard',
          version: '1.2',
          body: [
            {
              type: 'TextBlock',
              text: '🔴 Critical: kv-1 is down <1 min & counting (+1 more)',
              size: 'Medium',
              weight: 'Bolder',
              color: 'Attention',
              wrap: true,
            },
            {
              type: 'TextBlock',
              text: [
                '🔴 Critical: Disk \\*full\\* on \\[kv-2\\]',
                '[Details](https://monitor.example/alerts)',
              ].join('\n\n'),
              wrap: true,
            },
          ],
          actions: [{ type: 'Action.OpenUrl', title: 'Details', url: 'https://monitor.example/alerts' }],
          msteams: { width: 'Full' },
        },
      },
    ],
  });
  const after = await vendor.send('msteams', { ...settings, text: '{{ .Status }}' }, resolved);
  assert.match(
    JSON.stringify(after.body),
    /✅ Resolved after 5 min: kv-1.*"color":"Good".*"text":"resolved"/,
  );
});
