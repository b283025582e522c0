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
  const add = page.getByRole('dialog').getByRole('button', { name: 'Add to dashboard' });
  await expect(add).toBeEnabled(); // once the dashboards are loaded
  await add.press('Enter');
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
