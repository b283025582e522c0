import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { promisify } from 'node:util';

import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { isMissing, startServer } from '#bench/harness/program.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';

let running: AsyncDisposableStack;
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
test.beforeEach(() => void (running = new AsyncDisposableStack()));
test.afterEach(() => running.disposeAsync());

const verdict = (page: Page) => page.getByTestId('verdict');
const checkPage = async (page: Page, name: string): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 800 });
    await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
    await saveScreenshot(page, name);
  }
  expect(await faultsOf(page)).toEqual([]);
};

test('a critical alert is the headline of its subjects, until it is silenced or an outage matters more', async ({
  page,
}) => {
  const raft = await start(startRaft('kv', ['kv-1', 'kv-2', 'kv-3'], '7'));
  const site = await start(serve((_, response) => response.end()));
  const checks = ['blog', 'shop'].map(
    (name) =>
      `{ name: ${name}, pull: { path: /${name} }, static_configs: [{ targets: ['${site.address}'] }] }`,
  );
  const product = await start(
    startProduct({ config: `clusters: [${raft.config}]\nheartbeats: [${checks.join()}]` }),
  );
  const addRule = (name: string, labels: object) =>
    product.change('POST /api/rules', {
      kind: 'alert',
      group: 'own',
      name,
      expr: 'vector(1)',
      forMs: 0,
      keepFiringForMs: 0,
      enabled: true,
      labels,
      annotations: { summary: 'The private text.' },
    });
  await addRule('Warned', { severity: 'warning', cluster: 'blog' });
  await openPage(page, product.url);
  await expect(verdict(page)).toHaveText('1 cluster and 2 checks are healthy.');

  await addRule('DiskFull', { severity: 'critical', node: 'kv-2' });
  const title = 'Critical alert DiskFull is firing for kv-2.';
  await expect(verdict(page)).toHaveText(title);
  await expect(page.getByTestId('critical')).toContainText('The private text.');
  await expect(page.locator('tr[data-cluster=kv] td').first()).toHaveText('critical');
  expect(await (await fetch(product.url)).text()).not.toContain('checks are healthy.');
  const { stdout } = await promisify(execFile)(process.execPath, [
    'bin/quorate.ts',
    'status',
    '--url',
    product.url,
  ]);
  expect(stdout).toMatch(/^critical +DiskFull/m);
  for (const address of ['/clusters/kv', '/topology?cluster=kv', '/nodes/kv-2', '/hosts/h1']) {
    await openPage(page, product.url + address);
    await expect(verdict(page), address).toHaveText(title);
    await checkPage(page, `critical ${address.replaceAll(/\W/g, '-')}`);
  }
  for (const address of ['/nodes/kv-1', '/hosts/h0', '/checks/blog']) {
    await openPage(page, product.url + address);
    await expect(verdict(page), address).not.toContainText('alert');
  }
  await page.setViewportSize({ width: 480, height: 260 });
  for (const panel of [
    'overview?',
    'fleet?',
    'cluster?cluster=kv',
    'topology?cluster=kv',
    'leader?cluster=kv',
    'suspicion?node=kv-2',
  ]) {
    await page.goto(`${product.url}/embed/${panel}`);
    await expect(page.locator('body'), panel).toContainText(title);
    expect(await page.content()).not.toContain('private text');
    await saveScreenshot(page, `critical panel ${panel.replace(/\?.*/, '')}`);
  }
  for (const address of ['cluster/data?cluster=blog', 'status/data'])
    expect(JSON.stringify(await product.get(`/embed/${address}`))).not.toContain('DiskFull');

  await addRule('ShopSlow', { severity: 'critical', cluster: 'shop' });
  await openPage(page, product.url);
  await expect(verdict(page)).toHaveText('2 critical alerts firing.');
  await expect(page.locator('[data-check]').first()).toHaveText(/^critical\s*shop/);
  const { alerts } = await product.get<AlertsDto>('/api/alerts?q=DiskFull');
  await product.change('POST /api/alerts/acknowledge', { alerts: alerts.map(({ id }) => id), by: 'Ada' });
  await expect(page.getByTestId('critical')).toContainText('acknowledged by Ada');
  await checkPage(page, 'critical overview');
  await product.change('POST /api/silences', {
    matchers: ['alertname="ShopSlow"'],
    forMs: 3_600_000,
    createdBy: 'Ada',
    comment: '',
  });
  await expect(verdict(page)).toHaveText(title);

  for (const node of ['kv-1', 'kv-3']) await raft.kill(node);
  await expect
    .poll(async () => (await product.get<AlertsDto>('/api/alerts?state=firing&q=QuorumLost')).total)
    .toBe(1);
  await openPage(page, product.url);
  await expect(verdict(page)).toContainText('kv');
  await expect(verdict(page)).not.toContainText('alert');
  await expect(page.getByTestId('critical').getByRole('link')).toHaveText(['DiskFull']);
  await checkPage(page, 'critical beside outage');
});

test('a failing probe of a blackbox exporter is never healthy, and pages', async ({ page }) => {
  test.skip(isMissing('prometheus-blackbox-exporter'), 'apt-get install prometheus-blackbox-exporter');
  let status = 200;
  const site = await start(serve((_, response) => response.writeHead(status).end()));
  const receiver = await start(startReceiver());
  const exporter = await start(
    startServer('/', ({ folder, address }) => {
      writeFileSync(`${folder}/blackbox.yml`, 'modules: { http: { prober: http } }');
      return [
        'prometheus-blackbox-exporter',
        `--config.file=${folder}/blackbox.yml`,
        `--web.listen-address=${address}`,
      ];
    }),
  );
  const jobs = ['blog', 'shop'].map((name) => ({
    job_name: name,
    scrape_interval: '2s',
    metrics_path: '/probe',
    params: { module: ['http'] },
    static_configs: [{ targets: [`http://${site.address}/${name}`] }],
    relabel_configs: [
      { source_labels: ['__address__'], target_label: '__param_target' },
      { source_labels: ['__param_target'], target_label: 'instance' },
      { target_label: '__address__', replacement: new URL(exporter.url).host },
    ],
  }));
  const notify = {
    route: { receiver: 'ops', group_by: ['...'], group_wait: '0s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
  };
  const product = await start(startProduct({ config: JSON.stringify({ scrape_configs: jobs, notify }) }));
  await openPage(page, product.url);
  await expect(verdict(page)).toContainText('healthy');

  status = 500;
  await expect(verdict(page)).toHaveText(
    `The probes of http://${site.address}/blog and 1 other target are failing.`,
  );
  await expect(page.locator('[data-check=blog]')).toHaveText(/^critical.*1 probe fails/);
  await checkPage(page, 'failing probes');
  expect(await product.get('/embed/overview/data')).toMatchObject({
    headline: { mark: 'critical' },
    kinds: { checks: { healthy: 0 } },
  });
  const summaries = () =>
    receiver.received.flatMap(({ body }) => body.alerts.map(({ annotations }) => annotations.summary)).sort();
  await expect
    .poll(summaries, { timeout: 120_000 })
    .toEqual(['blog', 'shop'].map((name) => `The probe of http://${site.address}/${name} is failing.`));
  await expect(verdict(page)).toHaveText('2 critical alerts firing.');
  await checkPage(page, 'failing probes with alerts');

  status = 200;
  await expect(verdict(page)).toContainText('healthy');
});
