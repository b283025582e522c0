import assert from 'node:assert/strict';
import { test } from 'node:test';

import { resolved, startVendor } from './testdata/vendor.ts';

test('posts an attachment with one line for each alert', async (t) => {
  const vendor = await startVendor(t);
  const settings = { api_url: `${vendor.url}/services/T0/B0/X` };
  const { posted, path, body } = await vendor.send('slack', settings);
  assert.equal(posted.error, null);
  assert.equal(path, '/services/T0/B0/X');
  const title = '🔴 Critical: kv-1 is down &lt;1 min &amp; counting (+1 more)';
  assert.deepEqual(body, {
    attachments: [
      {
        fallback: title,
        color: '#d92d20',
        title,
        title_link: 'https://monitor.example/alerts',
        text: ['🔴 Critical: Disk *full* on [kv-2]', '<https://monitor.example/alerts|Details>'].join('\n'),
        mrkdwn_in: ['pretext', 'text'],
      },
    ],
  });
  const after = await vendor.send('slack', settings, resolved);
  assert.match(
    JSON.stringify(after.body),
    /"color":"#16a34a".*✅ Resolved after 5 min: kv-1.*"text":"✅ Resolved after 5 min: Disk/,
  );
});

test('uses the texts of the configuration file, which may be templates', async (t) => {
  const vendor = await startVendor(t);
  const { body } = await vendor.send('slack', {
    api_url: vendor.url,
    channel: '#{{ .CommonLabels.severity }}',
    username: 'Quorate',
    icon_emoji: ':bell:',
    title: '{{ .Status | toUpper }}: {{ .Alerts.Firing | len }} of {{ len .Alerts }}',
    text: '{{ range .Alerts }}{{ .Annotations.summary }}\n{{ end }}',
    color: '{{ template "missing" . }}',
    fields: [{ title: 'Severity', value: '{{ .GroupLabels.severity }}' }],
    short_fields: true,
    actions: [{ type: 'button', text: 'Runbook', url: 'https://wiki.example/{{ .CommonLabels.severity }}' }],
  });
  assert.deepEqual(body, {
    channel: '#critical',
    username: 'Quorate',
    icon_emoji: ':bell:',
    attachments: [
      {
        fallback: 'FIRING: 2 of 2',
        color: '#d92d20',
        title: 'FIRING: 2 of 2',
        title_link: 'https://monitor.example/alerts',
        text: 'kv-1 is down <1 min & counting\nDisk *full* on [kv-2]\n',
        fields: [{ title: 'Severity', value: 'critical', short: true }],
        actions: [{ type: 'button', text: 'Runbook', url: 'https://wiki.example/critical' }],
        mrkdwn_in: ['pretext', 'text'],
      },
    ],
  });
});

test('reports an error of chat.postMessage, which has status 200', async (t) => {
  const vendor = await startVendor(t, { status: 200, body: '{"ok":false,"error":"channel_not_found"}' });
  const { posted } = await vendor.send('slack', { api_url: vendor.url });
  assert.deepEqual(posted, {
    status: 200,
    error: 'answered 200, but rejected the message: channel_not_found',
    isTemporary: false,
    retryAfterMs: null,
  });
});
