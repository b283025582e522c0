import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';

test.skip(
  noEtcd !== null || isMissing('prometheus-node-exporter'),
  'apt-get install etcd-server prometheus-node-exporter',
);

test('a cluster, checks and a host appear as what they are, under their given names', async ({ page }) => {
  await using running = new AsyncDisposableStack();
  const dataDir = running.adopt(mkdtempSync(path.join(tmpdir(), 'kinds-')), (folder) =>
    rmSync(folder, { recursive: true }),
  );
  const [etcd, exporter, shop] = await Promise.all([
    startEtcd({ tls: true, names: ['n1', 'n2', 'n3'] }),
    startNodeExporter(),
    serve((_, response) => response.end()),
  ]);
  let product = await startProduct({ dataDir });
  running.defer(
    async () => void (await Promise.all([product, etcd, exporter, shop].map((each) => each.stop()))),
  );
  const [ca = '', cert = '', key = ''] = (['ca', 'cert', 'key'] as const).map((name) =>
    readFileSync(etcd.certificates?.[name] ?? '', 'utf8'),
  );
  const address = etcd.members[0]?.address ?? '';
  await product.change('POST /api/targets', { kind: 'heartbeat', name: 'shop-api', address: shop.address });
  await product.change('POST /api/targets', {
    kind: 'exporter',
    name: 'build-server',
    address: exporter.address,
    path: '/metrics',
    intervalMs: 2000,
  });

  await openPage(page, `${product.url}/settings/targets`);
  const field = (name: string) => page.getByRole('textbox', { name, exact: true });
  await field('Address').fill(address); // without https://
  await field('CA certificate').fill(ca);
  await expect(field('Address')).toHaveValue(`https://${address}`);
  await field('Client certificate').fill(cert);
  await field('Client key').fill(key);
  await page.getByLabel('Also keep the metrics').check();
  await field('ID').fill('orders');
  await page.getByRole('button', { name: 'Start monitoring' }).click();
  await page.locator(`[data-own-target="${shop.address}"]`).getByRole('button', { name: 'Edit' }).click();
  await page.getByLabel('Depends on').selectOption('orders');
  await saveScreenshot(page, 'dependency form');
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await product.change('POST /api/targets', {
    kind: 'heartbeat',
    name: 'secured',
    scheme: 'https',
    address,
    path: '/health',
    credentials: { ca, cert, key },
  });
  const query = encodeURIComponent('sum(etcd_server_has_leader{job=~".*etcd.*"})');
  await expect
    .poll(() => product.get(`/api/v1/query?query=${query}`))
    .toMatchObject({ data: { result: [{ value: [expect.anything(), '3'] }] } });
  const { clusters } = await product.get<ClustersDto>('/api/clusters');
  expect(clusters.find(({ id }) => id === 'shop-api')?.dependsOn).toEqual(['orders']);

  await product.stop();
  product = await startProduct({ dataDir });
  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toHaveText('1 cluster, 2 checks and 1 host are healthy.');
  await expect(page.getByTestId('downtimes')).toContainText('Quorate');
  await expect(page.locator('[data-check=secured]')).toContainText(/Certificate expires in .*\d\sms.*100/);
  await expect(page.getByTestId('hosts')).toContainText('build-server');

  await shop.stop();
  await expect(page.getByTestId('verdict')).toHaveText('shop-api is down.');
  await expect
    .poll(async () =>
      (await product.get<AlertsDto>('/api/alerts')).alerts.map((each) => each.annotations.summary),
    )
    .toContain('shop-api is down.');
  await expect(page.locator('tr[data-cluster]')).toHaveCount(1);
  for (const width of [1440, 390]) {
    await page.setViewportSize({ width, height: 900 });
    await saveScreenshot(page, 'kinds');
    await expect.poll(() => layoutFaultsOf(page)).toEqual([]);
    expect(await faultsOf(page)).toEqual([]);
  }
});
