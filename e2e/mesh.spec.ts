import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import { shopMetrics } from '#lib/infrastructure/testdata/istio.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { unfold } from './unfold.ts';

const FAILING = [
  'istio-ingressgateway>frontend',
  'frontend>checkoutservice',
  'checkoutservice>paymentservice',
];
const WORKING = [
  ...['ad', 'cart', 'currency', 'productcatalog', 'recommendation', 'shipping'].map(
    (name) => `frontend>${name}service`,
  ),
  ...['cart', 'currency', 'email', 'productcatalog', 'shipping'].map(
    (name) => `checkoutservice>${name}service`,
  ),
  'recommendationservice>productcatalogservice',
  'cartservice>cart-db',
];

let proxy: Served;
let product: Product;
test.beforeAll(async () => {
  let count = 0;
  proxy = await serveMetrics(() => {
    count += 20;
    return shopMetrics(
      Object.fromEntries(
        [...FAILING, ...WORKING].map((call) => [call, [count, FAILING.includes(call) ? count : 0]]),
      ),
    );
  });
  product = await startProduct({
    config: `scrape_configs: [{ job_name: mesh, scrape_interval: 1s, static_configs: [{ targets: ["${proxy.address}"] }] }]`,
  });
  const rule = '/api/rules/ready-ServiceFailing';
  await product.change('POST /api/rules', {
    ...(await product.get<object>(rule)),
    group: 'shop',
    name: 'ShopFailing',
    forMs: 0,
    tests: '',
  });
});
test.afterAll(async () => {
  await product.stop();
  await proxy.stop();
});

test('failing calls lead from the Overview to the deepest service, its charts and a rule', async ({
  page,
}) => {
  await openPage(page, `${product.url}/topology?view=services`);
  const map = page.getByRole('group', { name: /^Map of the calls/ });
  await expect(map).toContainText('TCP');
  expect(
    await map
      .locator('.truncate')
      .evaluateAll((all) =>
        all.filter((each) => each.scrollWidth > each.clientWidth).map((each) => each.textContent),
      ),
  ).toEqual([]);
  await eventually(
    'there is an incident',
    async () => (await product.get<IncidentsDto>('/api/incidents')).counts.open === 1,
  );

  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toHaveText('Requests to paymentservice are failing.');
  await expect(page.getByTestId('lede')).toContainText(/About 50%.*frontend.*failing since.* Incident 1/);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('shop pay');
  await page.getByRole('option', { name: /^paymentservice/ }).click();
  await expect(page.locator('[data-chart=errors]')).toContainText('50%');
  await expect(page.locator('[data-chart=latency]')).toContainText('3 ms');
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => layoutFaultsOf(page)).toEqual([]);
  expect(await faultsOf(page)).toEqual([]);
  await page.getByRole('link', { name: 'Create alert' }).first().click();
  await unfold(page, 'PromQL');
  await expect(page.getByRole('textbox', { name: 'Expression' })).toHaveText(
    'quorate_service_error_ratio{service="shop/paymentservice"} > 0.05',
  );
});
