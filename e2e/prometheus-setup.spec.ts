import { hostname } from 'node:os';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import { istioMetrics } from '#lib/infrastructure/testdata/istio.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { startPrometheus } from './prometheus.ts';
import { startSite } from './servers.ts';
import type { Site } from './servers.ts';

let site: Site;
let product: Product;
let prometheus: Served;
/** What runs during the tests. */
const running: { stop(): Promise<unknown> }[] = [];
test.beforeAll(async () => {
  test.skip(
    isMissing('prometheus') || isMissing('prometheus-node-exporter'),
    'no prometheus or node exporter on this machine',
  );
  site = await startSite();
  product = await startProduct({ config: `embed: { allowed_origins: ['${site.crossSite}'] }\n` });
  // After a minute, its incident would replace the sentences that these tests read.
  await product.change('POST /api/rules/ready-ServiceFailing/enabled', { enabled: false });
  const began = Date.now();
  /** Half of the requests fail. */
  const proxy = await serveMetrics(() => {
    const requests = Math.floor((Date.now() - began) / 10);
    const ends = { from: 'web.shop', to: 'cart.shop', service: 'cart.shop' };
    return istioMetrics([
      { ...ends, requests },
      { ...ends, code: '503', requests },
    ]);
  });
  const exporter = await startNodeExporter();
  prometheus = await startPrometheus({
    node: { target: exporter.address },
    proxy: { target: proxy.address },
  });
  running.push(product, { stop: site.close }, proxy, exporter, prometheus);
});
test.afterAll(async () => {
  for (const { stop } of running.toReversed()) await stop();
});

/** Adds the Prometheus unless an earlier test did. */
const addPrometheus = async (): Promise<void> => {
  const { targets } = await product.get<AddedTargetsDto>('/api/targets');
  if (targets.length === 0)
    await product.change('POST /api/targets', {
      kind: 'prometheus',
      address: prometheus.address,
      scheme: 'http',
      path: '/',
      name: 'prom',
    });
};

test('with at most twelve actions, one’s own Prometheus is added, its hosts are seen, a metric is explored, a rule is made of it and its chart is embedded', async ({
  page,
}) => {
  const actions: string[] = [];
  const act = async (what: string, done: Promise<unknown>): Promise<void> => {
    actions.push(what);
    await done;
  };
  await openPage(page, product.url);
  const address = page.getByRole('textbox', { name: 'Prometheus URL' });
  await act('paste the address', address.fill(`http://${prometheus.address}`));
  await expect(page.getByText(/Prometheus \d+\.\d+.*3 targets/)).toBeVisible();
  await act('start monitoring', address.press('Enter'));
  await expect(page.locator(`[data-host="${hostname()}"]`)).toContainText(/\d%/);
  await expect(page.getByTestId('verdict')).toHaveText('Requests to cart are failing.');
  await expect(page.getByTestId('lede')).toContainText(
    /^[\d,]+ of [\d,]+ requests from web to cart failed in the [^<]+ up to [\d:]+\. 2 checks and 1 host are healthy\./,
  );

  await act('open Explore', page.getByRole('link', { name: 'Explore' }).click());
  await act('open the metrics', page.getByRole('button', { name: 'Metrics' }).click());
  await act('search', page.getByRole('searchbox', { name: 'Search metrics' }).fill('load1'));
  const metric = page.getByTestId('metrics').getByRole('button', { name: /^node_load1\b/ });
  await act('choose the metric', metric.click());
  await expect(page.getByTestId('explore-series').locator('tbody tr')).toHaveCount(1);

  await act('create a rule', page.getByRole('link', { name: 'Create alert' }).click());
  await expect(page.getByRole('combobox', { name: 'Metric' })).toHaveValue('node_load1');
  await act('add the limit', page.getByLabel('Threshold').fill('1000'));
  await act('save', page.getByRole('button', { name: 'Save', exact: true }).click());
  await expect(page.getByText('version 1', { exact: true })).toBeVisible();
  await expect(page.getByRole('textbox', { name: 'Rule', exact: true })).toHaveValue('Node load1');

  await act('open Embed', page.getByRole('button', { name: 'Embed' }).click());
  await act('create the snippet', page.getByRole('button', { name: 'Copy', exact: true }).click());
  const snippet = await page.getByTestId('snippet').textContent();
  expect(actions.length, actions.join(', ')).toBeLessThanOrEqual(12);

  site.put('/', snippet ?? '');
  await page.goto(`${site.crossSite}/`);
  const panel = page.frameLocator('iframe');
  await expect(panel.getByText('node_load1', { exact: true }).first()).toBeVisible();
  await expect(panel.locator('.recharts-line path').first()).toBeAttached();
});

test('by keyboard, a failing call leads from the map of services to its service, also at a past time', async ({
  page,
}) => {
  await addPrometheus();
  await openPage(page, `${product.url}/topology`);
  await expect(page.locator('.lede')).toContainText(/\d of [\d,]+ requests from web to cart failed/);
  await expect(page.locator('[data-call="shop/web shop/cart"]')).toContainText('50%');
  expect(await seriousFaultsOf(page)).toEqual([]);
  const overview = await page.request.get(product.url);
  expect(await overview.text(), 'the first headline, before any script runs').toMatch(
    /requests from web to cart failed in the [^<]+\. \d checks[^<]* are healthy\./,
  );
  const map = page.getByRole('group', { name: /^Map of the calls/ });
  await map.getByRole('link', { name: 'cart' }).press('Enter');
  await expect(page).toHaveURL(/\/services\/shop\/cart$/);
  await expect(page.locator('.lede')).toContainText(/\d of [\d,]+ requests from web to cart failed/);
  expect(await seriousFaultsOf(page)).toEqual([]);
  const calls = page.getByTestId('calls-section');
  const range = page.getByRole('combobox', { name: 'Range' });
  await page.route(/rangeMs=604800000/, (route) => route.abort()); // seven days
  await range.selectOption({ label: 'Last 24 h' });
  await expect(calls).toContainText(/Last 24 h.*50%50%/);
  await range.selectOption({ label: 'Last 7 d' });
  await expect(calls).toContainText(/last 5 min.*range couldn’t be read/);
  await page.unrouteAll();
  const at = new Date().toISOString();
  await openPage(page, `${product.url}/services/shop/cart?at=${at}`);
  await expect(page.locator('[data-call="shop/web shop/cart"]')).toContainText('50%');
  await openPage(page, `${product.url}/services/shop/cart?at=2026-01-01T00:00:00.000Z`);
  await expect(page.getByTestId('verdict')).toHaveText('There are no metrics about shop/cart.');
});

test('the list of nodes names their machine as its exporter does', async ({ page }) => {
  await addPrometheus();
  await openPage(page, `${product.url}/nodes`);
  await expect(page.locator(`[data-node="${prometheus.address}"]`)).toContainText(hostname());
});

test('a configuration is checked in Settings: an error leads to its line, and a valid one lists its changes', async ({
  page,
}) => {
  await openPage(page, `${product.url}/settings/targets`);
  await page.getByRole('button', { name: 'Check a configuration' }).press('Enter');
  const field = page.getByRole('textbox', { name: 'Configuration' });
  await expect(field).toBeFocused();
  await field.fill('scrape_configs:\n  - job_name: a\n  - job_name: a\n');
  const result = page.getByTestId('config-check');
  await expect(result).toContainText('Line 3 scrape job a is defined twice');
  await result.getByRole('button', { name: 'Line 3' }).press('Enter');
  await expect(field).toBeFocused();
  expect(await page.evaluate(() => String(getSelection()))).toBe('job_name: a');
  await field.fill('scrape_configs: [{ job_name: a, static_configs: [{ targets: ["127.0.0.1:1"] }] }]');
  await expect(result).toContainText('Valid. 1 target would change.');
  await expect(result.locator('[data-change="added"]')).toContainText('http://127.0.0.1:1/metrics');
  expect(await seriousFaultsOf(page)).toEqual([]);
});
