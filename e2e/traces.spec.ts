import { otlpJson } from '#lib/traces/testdata/otlp.ts';
import { makeSpan } from '#lib/traces/testdata/spans.ts';

import { faultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const TRACE = '7b3e9f0c1d2a4e5f8091a2b3c4d5e6f7';
const id = (i: number): string => i.toString(16).padStart(16, '0');
/** A request whose second call failed. The called service ran on a member of the sample cluster. */
const order = [
  makeSpan({ id: id(1), service: 'till', name: 'POST /orders', kind: 'server', duration: 90_000, isFailed: true }),
  makeSpan({ id: id(2), parent: id(1), service: 'till', name: 'reserve', kind: 'client', start: 5000, duration: 20_000 }),
  makeSpan({ id: id(3), parent: id(1), service: 'till', name: 'charge', kind: 'client', start: 30_000, duration: 55_000, isFailed: true }),
  makeSpan({
    id: id(4),
    parent: id(3),
    service: 'bank',
    node: 'kv-2',
    name: 'POST /charges',
    kind: 'server',
    start: 31_000,
    duration: 50_000,
    isFailed: true,
    attributes: [['card.issuer', 'acme']],
  }),
]; // prettier-ignore

const post = async (url: string, body: string): Promise<number> =>
  (await fetch(url, { method: 'POST', headers: { 'content-type': 'application/json' }, body })).status;

test('by keyboard, a failed request is found; the headline names the service and node where it failed, and leads to the span', async ({
  page,
  sample,
}) => {
  expect(await post(`${sample.url}/v1/traces`, otlpJson(order, TRACE, Date.now() - 100))).toBe(200);

  await openPage(page, `${sample.url}/traces?service=till`);
  await expect(page.getByTestId('traces').locator(`[data-trace="${TRACE}"]`)).toContainText('POST /orders');
  expect(await faultsOf(page, '#main')).toEqual([]);
  await page.keyboard.press('j');
  await page.keyboard.press('Enter');

  await expect(page).toHaveURL(new RegExp(`/traces/${TRACE}`));
  await expect(page.getByTestId('verdict')).toHaveText('Failed at bank on kv-2, which reported an error.');
  const rows = page.getByRole('tree').getByRole('treeitem');
  await expect(rows).toHaveCount(4);
  await page
    .getByTestId('evidence')
    .getByRole('button', { name: /^bank on kv-2 failed/ })
    .press('Enter');
  const span = page.getByTestId('span');
  await expect(span).toContainText('card.issuer');
  await expect(span.getByTestId('node-then')).toContainText('up');
  expect(await faultsOf(page, '#main')).toEqual([]);

  await page.getByRole('tree').focus();
  await page.keyboard.press('Home');
  await page.keyboard.press('ArrowLeft');
  await expect(rows).toHaveCount(1);
  await page.getByRole('searchbox', { name: 'Search this trace' }).fill('acme');
  await expect(rows).toHaveCount(4);
});

test('spans and log lines that arrive after the page was opened appear without a reload', async ({
  page,
  sample,
}) => {
  const trace = 'c41d07e2a95b4f368d2e6b1a70f3c958';
  const at = Date.now() - 100;
  // A span that ends after the test keeps the trace new, however slow the machine is.
  const lastsMs = 300_000;
  const long = makeSpan({ id: id(5), parent: id(2), service: 'till', duration: lastsMs * 1000 });
  expect(await post(`${sample.url}/v1/traces`, otlpJson([...order.slice(1), long], trace, at))).toBe(200);
  // Through a link: a page that is loaded whole renders again as it comes alive, which would hide a missing refresh.
  await openPage(page, `${sample.url}/traces?service=till`);
  const read = page.waitForResponse((response) => response.url().includes(`/api/traces/${trace}`));
  await page.getByTestId('traces').locator(`[data-trace="${trace}"]`).getByRole('link').click();
  await read;
  const verdict = page.getByTestId('verdict');
  await expect(verdict).toHaveText('The first span hasn’t arrived yet.');

  expect(await post(`${sample.url}/v1/traces`, otlpJson(order.slice(0, 1), trace, at))).toBe(200);
  await expect(verdict).toHaveText('Failed at bank on kv-2, which reported an error.');

  const moment = page.getByTestId('node-moment');
  await expect(moment.getByRole('heading', { name: 'kv-2 logs at that time' })).toBeVisible();
  const values = [[`${at + lastsMs}000000`, 'kv-2 declined the card']];
  const streams = [{ stream: { service_name: 'till', level: 'error' }, values }];
  expect(await post(`${sample.url}/loki/api/v1/push`, JSON.stringify({ streams }))).toBe(204);
  await expect(moment).toContainText('kv-2 declined the card');
});
