import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { hasAlertmanager, startAlertmanager } from '#bench/harness/alertmanager.ts';
import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

interface Received {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly endsAt: string;
}

test(
  'a discovered Alertmanager gets the alerts that fire, and hears when they are over',
  { skip: !hasAlertmanager() && 'no prometheus-alertmanager on the path' },
  async () => {
    const alertmanager = await startAlertmanager({ route: { receiver: 'a' }, receivers: [{ name: 'a' }] });
    after(alertmanager.stop);
    let temperature = 30;
    const target = await serveMetrics(() => `temperature ${temperature}\n`);
    after(target.stop);
    const address = new URL(alertmanager.url).host;
    const quorate = await startQuorate({
      config: `
global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { site: lab, replica: a } }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'], labels: { instance: app-1 } }] }]
rule_files: [rules.yml]
alerting:
  alert_relabel_configs: [{ regex: replica, action: labeldrop }]
  alertmanagers:
    - file_sd_configs: [{ files: [managers.json] }]
      alert_relabel_configs: [{ regex: job, action: labeldrop }]
`,
      files: {
        'managers.json': JSON.stringify([{ targets: [address] }]),
        'rules.yml': `
groups:
  - name: fast
    interval: 1s
    rules:
      - { alert: Warm, expr: temperature > 20, annotations: { summary: "{{ $value }} °C" } }
`,
      },
    });
    after(quorate.stop);
    const { body } = await answer('GET /api/v1/alertmanagers');
    assert.deepEqual(body, {
      status: 'success',
      data: {
        activeAlertmanagers: [{ url: `http://${address}/api/v2/alerts` }],
        droppedAlertmanagers: [],
      },
    });
    const warm = async (): Promise<Received | undefined> =>
      ((await (await fetch(`${alertmanager.url}/api/v2/alerts`)).json()) as Received[]).find(
        ({ labels }) => labels.alertname === 'Warm',
      );
    await eventually('it fires', async () => (await warm()) !== undefined);
    const { labels, annotations } = (await warm()) ?? assert.fail();
    assert.deepEqual(labels, { alertname: 'Warm', instance: 'app-1', site: 'lab' });
    assert.equal(annotations.summary, '30 °C');
    temperature = 10;
    await eventually('it is over', async () => (await warm()) === undefined); // it only lists active alerts
  },
);
