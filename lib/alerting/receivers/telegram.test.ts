import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startVendor } from './testdata/vendor.ts';

test('sends a message in HTML as a bot', async (t) => {
  const vendor = await startVendor(t);
  const settings = { bot_token: '123:ABC', chat_id: '-1001', api_url: vendor.url };
  const { posted, path, body } = await vendor.send('telegram', settings);
  assert.equal(posted.error, null);
  assert.equal(path, '/bot123:ABC/sendMessage');
  assert.deepEqual(body, {
    chat_id: '-1001',
    text: [
      '<b>🔴 Critical: kv-1 is down &lt;1 min &amp; counting (+1 more)</b>',
      '🔴 Critical: Disk *full* on [kv-2]',
      '<a href="https://monitor.example/alerts">Details</a>',
    ].join('\n'),
    parse_mode: 'HTML',
    link_preview_options: { is_disabled: true },
    disable_notification: false,
  });
});

test('escapes the values in an HTML template', async (t) => {
  const vendor = await startVendor(t);
  const { body } = await vendor.send('telegram', {
    bot_token: '123:ABC',
    chat_id: -1001,
    api_url: `${vendor.url}/`,
    message: '{{ range .Alerts }}<b>{{ .Annotations.summary }}</b> {{ end }}',
    message_thread_id: 7,
    disable_notifications: true,
  });
  assert.deepEqual(body, {
    chat_id: -1001,
    message_thread_id: 7,
    text: '<b>kv-1 is down &lt;1 min &amp; counting</b> <b>Disk *full* on [kv-2]</b> ',
    parse_mode: 'HTML',
    link_preview_options: { is_disabled: true },
    disable_notification: true,
  });
});

test('an error never contains the token', async (t) => {
  const vendor = await startVendor(t, { status: 401, body: '{"ok":false,"description":"Unauthorized"}' });
  const settings = { bot_token: '123:ABC', chat_id: '1' };
  const rejected = await vendor.send('telegram', { ...settings, api_url: vendor.url });
  assert.match(rejected.posted.error ?? '', /^answered 401/);
  const unreachable = await vendor.send('telegram', { ...settings, api_url: 'http://127.0.0.1:1' });
  assert.match(unreachable.posted.error ?? '', /ECONNREFUSED/);
  assert.doesNotMatch(`${rejected.posted.error} ${unreachable.posted.error}`, /ABC/);
});
