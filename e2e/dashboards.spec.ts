import { compress } from 'snappy';

import { encodeWriteRequest } from '#lib/metrics/remote-write/encode-request.ts';
import { NO_BUCKETS } from '#lib/model/histogram.ts';

import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const GRAFANA = {
  title: 'Scrapes',
  panels: [
    {
      type: 'stat',
      title: 'Targets',
      gridPos: { x: 0, y: 0, w: 12, h: 4 },
      targets: [{ expr: 'count(up{job=~"$job"})' }],
    },
    { type: 'geomap', title: 'Map', gridPos: { x: 12, y: 0, w: 12, h: 4 } },
  ],
  templating: { list: [{ name: 'job', type: 'query', query: 'label_values(up, job)', includeAll: true }] },
};

test('by keyboard, a Grafana dashboard is imported, filtered, extended from Explore, edited and deleted; the deletion can be undone', async ({
  page,
  sample,
}) => {
  await openPage(page, sample.url);
  await page.keyboard.press('g');
  await page.keyboard.press('d');
  await page.getByRole('button', { name: 'Import from Grafana' }).press('Enter');
  await page.getByLabel('JSON of the dashboard').fill(JSON.stringify(GRAFANA));
  await page.getByRole('button', { name: 'Import', exact: true }).press('Enter');

  await expect(page.getByRole('heading', { name: 'Scrapes' })).toBeVisible();
  const panels = page.getByTestId('panels');
  await expect(panels).toContainText('Panels of this type can’t be shown here: geomap');
  await expect(panels.locator('[data-panel=value] dd')).toHaveText('10');
  await page.getByLabel('job').selectOption('kv');
  await expect(panels.locator('[data-panel=value] dd')).toHaveText('5');
  await expect(page).toHaveURL(/var-job=kv/);

  await openPage(page, `${sample.url}/explore?expr=up`);
  await page.getByRole('button', { name: 'Add to dashboard' }).press('Enter');
  await page.getByLabel('Title').fill('Targets over time');
  await page.getByRole('dialog').getByRole('button', { name: 'Add to dashboard' }).press('Enter');
  await expect(page.getByText('Added to Scrapes')).toBeVisible();

  await page.keyboard.press('g');
  await page.keyboard.press('d');
  await page.getByRole('link', { name: 'Scrapes' }).press('Enter');
  await expect(panels.locator('[data-panel=lines]')).toContainText('Targets over time');
  await page.getByRole('button', { name: 'Edit' }).press('Enter');
  await panels
    .locator('[data-panel=unsupported]')
    .getByRole('button', { name: 'Remove panel' })
    .press('Enter');
  await expect(panels.locator('[data-panel]')).toHaveCount(2);
  await page.getByRole('button', { name: 'Delete dashboard' }).press('Enter');
  await expect(page.getByText('There are no dashboards yet')).toBeVisible();
  await page.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(panels.locator('[data-panel=lines]')).toContainText('Targets over time');
});

test('a native histogram that is written remotely is a heat map in its declared unit, in Explore and on a dashboard', async ({
  page,
  sample,
}) => {
  const start = Date.now() - 4 * 60_000;
  const samples = Array.from({ length: 16 }, (_, i) => {
    const histogram = {
      ...{ schema: 0, zeroThreshold: 0, zeroCount: 0, bounds: null, isGauge: false, negative: NO_BUCKETS },
      ...{
        count: 5 * (i + 1),
        sum: 150 * (i + 1),
        positive: { indexes: [5, 6], counts: [4 * (i + 1), i + 1] },
      },
    };
    return { at: start + i * 15_000, value: Number.NaN, histogram, stale: false };
  });
  const body = encodeWriteRequest(
    [{ labels: { __name__: 'checkout_latency' }, samples }],
    [{ metric: 'checkout_latency', type: 'histogram', help: '', unit: 'milliseconds' }],
    1,
  );
  const written = await page.request.post(`${sample.url}/api/v1/write`, {
    headers: { 'content-type': 'application/x-protobuf', 'content-encoding': 'snappy' },
    data: await compress(Buffer.from(body)),
  });
  expect(written.status()).toBe(204);

  await openPage(page, `${sample.url}/explore?draw=heat&expr=checkout_latency`);
  const heatMap = page.getByTestId('heat-map');
  await expect(heatMap).toContainText(/16\sms32\sms64\sms/);
  await page.getByRole('button', { name: 'Add to dashboard' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Dashboard').selectOption('New dashboard');
  await dialog.getByLabel('Name').fill('Checkout');
  await dialog.getByRole('button', { name: 'Add to dashboard' }).click();
  await expect(page.getByText('Added to Checkout')).toBeVisible();
  await page.getByRole('button', { name: 'Table', exact: true }).click();
  await expect(page.getByTestId('explore-values')).toContainText('count 80, sum 2400');

  await openPage(page, `${sample.url}/dashboards`);
  await page.getByRole('link', { name: 'Checkout' }).click();
  await expect(page.locator('[data-panel=heat]').getByRole('slider')).toHaveAttribute(
    'aria-valuetext',
    /16\sms … 32\sms: \d+, 32\sms … 64\sms: \d+/,
  );
});
