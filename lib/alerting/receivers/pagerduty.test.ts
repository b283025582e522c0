import assert from 'node:assert/strict';
import { test } from 'node:test';

import { resolved, startVendor } from './testdata/vendor.ts';

test('triggers an alert, and resolves the same one when the group has resolved', async (t) => {
  const vendor = await startVendor(t, { status: 202, body: '{"status":"success"}' });
  const settings = { routing_key: 'R0', url: `${vendor.url}/v2/enqueue` };
  const { posted, path, body } = await vendor.send('pagerduty', settings);
  assert.equal(posted.error, null);
  assert.equal(path, '/v2/enqueue');
  const event = {
    routing_key: 'R0',
    event_action: 'trigger',
    dedup_key: 'add467f1e8f32ce3', // must stay the same in later versions, or open alerts are never resolved
    client: 'Quorate',
    client_url: 'https://monitor.example/alerts',
    links: [{ href: 'https://monitor.example/alerts', text: 'Details' }],
    payload: {
      summary: 'Critical: kv-1 is down <1 min & counting (+1 more)',
      source: 'https://monitor.example',
      severity: 'critical',
      custom_details: {
        labels: { severity: 'critical' },
        alerts: [
          'Critical: kv-1 is down <1 min & counting (+1 more)',
          '🔴 Critical: Disk *full* on [kv-2]',
          'Details https://monitor.example/alerts',
        ],
      },
    },
  };
  assert.deepEqual(body, event);
  const after = await vendor.send('pagerduty', settings, resolved);
  assert.match(
    JSON.stringify(after.body),
    new RegExp(`"event_action":"resolve","dedup_key":"${event.dedup_key}"`),
  );
});

test('sends only severities that PagerDuty knows', async (t) => {
  const vendor = await startVendor(t);
  const severityOf = async (severity: string, label: string): Promise<string | undefined> => {
    const message = {
      ...resolved,
      alerts: resolved.alerts.map((alert) => ({ ...alert, labels: { severity: label } })),
      commonLabels: { severity: label },
    };
    const { body } = await vendor.send(
      'pagerduty',
      { routing_key: 'R0', url: vendor.url, severity },
      message,
    );
    return /"severity":"(\w*)"/.exec(JSON.stringify(body))?.[1];
  };
  assert.equal(await severityOf('{{ .CommonLabels.severity }}', 'warning'), 'warning');
  assert.equal(await severityOf('info', 'critical'), 'info');
  assert.equal(await severityOf('{{ .CommonLabels.severity }}', 'high'), 'error');
});
