import { expect, test } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import type { EtcdCluster } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import type { UptimeDto } from '#lib/status/profile-schema.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage, openTab } from './open-page.ts';

test.skip(
  noEtcd !== null || isMissing('prometheus-node-exporter'),
  'no etcd or node exporter on this machine',
);

const nameOf = (n: number): string => `prod-eu-central-1-orders-etcd-member-00${n}`;
const MEMBER = `/nodes/${nameOf(1)}`;

let product: Product;
let etcd: EtcdCluster;
let exporter: Served;

test.beforeAll(async () => {
  [etcd, exporter] = await Promise.all([
    startEtcd({ tls: true, names: [1, 2, 3].map(nameOf) }),
    startNodeExporter(),
  ]);
  for (const member of etcd.members) await eventually('etcd answers', () => etcd.statement(member));
  const { ca, cert, key } = etcd.certificates ?? {};
  product = await startProduct({
    config: `global: { scrape_interval: 2s, scrape_timeout: 2s, evaluation_interval: 2s }
scrape_configs: [{ job_name: hosts, static_configs: [{ targets: ['${exporter.address}'] }] }]
clusters:
  - name: orders
    system: etcd
    seeds: ['${etcd.members[0]?.address}']
    scheme: https
    tls_config: { ca_file: ${ca}, cert_file: ${cert}, key_file: ${key} }
`,
  });
  await product.change('POST /api/rules', {
    group: 'own',
    name: 'HostIsOn',
    expr: 'node_boot_time_seconds > 0',
  });
  await eventually(
    'the member is found',
    async () => (await product.get<UptimeDto>(`/api${MEMBER}/uptime`)).periods[0]?.share,
  );
});
test.afterAll(() => Promise.all([product, etcd, exporter].map((each) => each.stop())));

const chart = (page: Page, name: string): Locator => page.locator(`[data-chart="chart.${name}"]`);
const picker = (page: Page): Locator => page.getByRole('combobox', { name: 'Range' });

test('a new host shows its load and the alerts on its instance, long before the next step', async ({
  page,
}) => {
  await openPage(page, `${product.url}/nodes/${exporter.address}?range=730d&tab=charts`);
  for (const name of ['host-cpu', 'host-memory', 'host-disk'])
    await expect(chart(page, name).getByRole('listitem')).toContainText(/\d%/);
  await page.getByRole('button', { name: /^\d+ alerts?$/ }).click();
  await expect(page.getByTestId('own-alerts')).toContainText('HostIsOn');
  await page.keyboard.press('Escape');
  await expect(picker(page).locator(':checked')).toHaveText('Last 2 years');
});

test('a drag zooms, links keep the range, and the zoom can be undone', async ({ page }) => {
  await openPage(page, `${product.url}/clusters/orders?range=1h`);
  await openTab(page, 'History');
  const lanes = page.getByTestId('role-lanes');
  const width = (await lanes.boundingBox())?.width ?? 0;
  await lanes.dragTo(lanes, {
    sourcePosition: { x: width / 2, y: 60 },
    targetPosition: { x: width - 5, y: 60 },
  });
  await expect(page).toHaveURL(/range=[23]\dm.*&at=/);
  await openTab(page, 'Replication');
  await page
    .getByTestId('statements')
    .getByRole('link', { name: nameOf(1) })
    .click();
  await expect(page).toHaveURL(/nodes.*at=.*range=[23]\dm/);
  await page.getByRole('button', { name: 'Reset zoom' }).click();
  await expect(page).toHaveURL(`${product.url}${MEMBER}?range=1h`);
});

test('a range is chosen from one time to another', async ({ page }) => {
  await openPage(page, `${product.url}/alerts`);
  await picker(page).selectOption('custom');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('From').fill('2026-01-05T10:00');
  await dialog.getByLabel('To').fill('2026-01-05T09:00');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toContainText('after the start');
  await dialog.getByLabel('To').fill('2026-01-05T12:30');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/at=2026-01-0.*range=2h30m/);
});

test('a slow query is asked once, and drawn for the range that it was asked for', async ({ page }) => {
  const held: (() => Promise<void>)[] = [];
  await page.route('**/query_range', (route) => void held.push(() => route.continue()));
  await openPage(page, `${product.url}/explore?range=5m&expr=vector(7)`);
  await expect.poll(() => held.length).toBe(1);
  const clock = page.getByTestId('time-field');
  for (let step = 0; step < 4; step += 1)
    await expect(clock).not.toHaveText((await clock.textContent()) ?? '');
  expect(held).toHaveLength(1);
  await held[0]?.();
  await expect(page.getByTestId('explore-series')).toContainText('301 of 301');
  await expect.poll(() => held.length).toBe(2);
});

test('etcd and its members show their own charts, uptime and certificates', async ({ page }) => {
  for (const path of [MEMBER, '/clusters/orders?tab=history']) {
    await openPage(page, product.url + path);
    await expect(page.getByTestId('availability')).toContainText(/Uptime, 30 d[\d.]+%only .* observed/);
    await expect(page.getByTestId('availability')).toContainText(/Certificateexpires in 1\sd 23\sh/);
    await openTab(page, 'Charts');
    await expect(chart(page, 'db-size')).toContainText(/kB.*limit2\.1\d?\sGB/);
    await eventually('writes show as fsyncs', async () => {
      for (const member of etcd.members.slice(0, 1))
        await etcd.post(member, '/v3/kv/put', { key: 'YQ==', value: 'Yg==' });
      return chart(page, 'fsync').getByRole('slider').isVisible();
    });
    for (const name of ['response-time', 'proposals', 'host-cpu'])
      await expect(chart(page, name).getByRole('slider')).toBeVisible();
  }
});

test('the pages fit every width in both languages', async ({ page, context }) => {
  for (const lang of ['en', 'zh'])
    for (const path of [
      ...['status', 'charts', 'detector'].map((tab) => `${MEMBER}?tab=${tab}`),
      ...['status', 'replication', 'charts', 'history'].map((tab) => `/clusters/orders?tab=${tab}`),
    ]) {
      await context.addCookies([{ name: 'lang', value: lang, url: product.url }]);
      await openPage(page, `${product.url}${path}&range=5m`);
      if (path.endsWith('charts')) await expect(chart(page, 'db-size').getByRole('slider')).toBeVisible();
      await expect(page.locator('main .skeleton')).toHaveCount(0);
      for (const width of [1440, 1024, 390]) {
        await page.setViewportSize({ width, height: 900 });
        await expect.poll(() => layoutFaultsOf(page, 'main'), `${path} ${lang} ${width}`).toEqual([]);
      }
      expect(await faultsOf(page, 'main')).toEqual([]);
    }
});

test('long names stay different at the ends of lines, and leave the alerts room at 1024 px', async ({
  page,
}) => {
  const expr = 'quorate_node_suspicion_phi{node=~"prod.*"}';
  await product.change('POST /api/rules', {
    group: 'own',
    name: 'EtcdMemberHasAnUnusuallyLongAlertName',
    expr,
  });
  await page.setViewportSize({ width: 1024, height: 900 });
  await openPage(
    page,
    `${product.url}/explore?range=5m&expr=${encodeURIComponent(`sum by (node) (${expr})`)}`,
  );
  await expect(page.getByTestId('explore-chart').locator('[data-name]')).toHaveCount(3);
  await expect.poll(() => layoutFaultsOf(page, '[data-testid=explore-chart]')).toEqual([]);
  await openPage(page, `${product.url}/alerts`);
  const table = page.getByTestId('alerts');
  await table
    .getByRole('button', { name: /UnusuallyLong/ })
    .first()
    .click();
  await expect(table).toContainText(nameOf(1));
  expect(await table.locator('..').evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
});

test('a member that is down loses uptime, and shows the evidence', async ({ page }) => {
  await openPage(page, product.url + MEMBER);
  etcd.kill(nameOf(1));
  await expect(page.getByTestId('suspicion-scale')).toHaveAttribute('data-suspicion', 'down');
  await expect(page.getByTestId('phi-chart')).toBeVisible();
  await expect
    .poll(async () => (await product.get<UptimeDto>(`/api${MEMBER}/uptime`)).periods[0]?.share)
    .toBeLessThan(1);
});
