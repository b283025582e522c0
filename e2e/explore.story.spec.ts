import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';
import { unfold } from './unfold.ts';

test('by keyboard, a metric is found and charted, its values are read at a time, and a rule is made of it', async ({
  page,
  sample,
}) => {
  await openPage(page, sample.url);
  await page.keyboard.press('g');
  await page.keyboard.press('e');
  await expect(page).toHaveURL(/\/explore$/);
  // Over six hours, the series of a cluster that has just started appear only with the next step.
  await openPage(page, `${page.url()}?range=15m`);
  await page.getByRole('button', { name: 'Metrics' }).press('Enter');
  const search = page.getByRole('searchbox', { name: 'Search metrics' });
  await expect(search).toBeFocused();
  await search.pressSequentially('suspicion phi');
  const metric = page.getByTestId('metrics').getByRole('button', { name: 'quorate_node_suspicion_phi' });
  await metric.press('Enter');

  await expect(page).toHaveURL(/expr=quorate_node_suspicion_phi/);
  const series = page.getByTestId('explore-series');
  await expect(series.getByRole('button', { name: 'node="kv-1"' })).toBeVisible();
  const chart = page.getByTestId('explore-chart');
  await chart.focus();
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  await expect(chart).toHaveAttribute('aria-valuetext', /kv-1 [\d.]+/);
  await expect(page.getByRole('heading', { name: /^At \d/ })).toBeVisible();

  await series.getByRole('button', { name: 'node="kv-1"' }).press('Enter');
  await expect(chart).toHaveAccessibleName(/^1 series/);

  await page.getByRole('link', { name: 'Create alert' }).press('Enter');
  await expect(page).toHaveURL(/\/rules\/new/);
  await unfold(page, 'PromQL');
  await expect(page.getByRole('textbox', { name: 'Expression' })).toHaveText('quorate_node_suspicion_phi >');
});

test('several expressions share one chart; an invalid one is reported at its place, and the others stay', async ({
  page,
  sample,
}) => {
  await openPage(page, `${sample.url}/explore?expr=${encodeURIComponent('sum(up)')}`);
  await expect(page.getByTestId('explore-series').locator('tbody tr')).toHaveCount(1);
  await page.getByRole('button', { name: 'Expression', exact: true }).press('Enter');
  await page.getByRole('textbox', { name: 'Expression B' }).fill('up{job="kv"');
  await page.keyboard.press('Control+Enter');
  await expect(page.getByTestId('explore-error')).toContainText(/line 1, column \d+/);
  await expect(page.getByTestId('explore-series').locator('tbody tr')).toHaveCount(1);
  await page.getByRole('textbox', { name: 'Expression B' }).fill('up{job="kv"}[30s]');
  await page.keyboard.press('Control+Enter');
  await page.getByRole('button', { name: 'Table', exact: true }).press('Enter');
  await expect(page.getByTestId('explore-values').locator('tbody tr')).toHaveCount(6);

  await page.getByRole('button', { name: 'Explain' }).press('Enter');
  await expect(page.getByTestId('explain').first()).toContainText('sum(up)');
  await expect(page.getByTestId('explain').first()).toContainText(/10 series/);
});
