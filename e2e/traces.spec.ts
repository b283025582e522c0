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

test('by keyboard, a failed request is found; the headline names the service and node where it failed, and leads to the span', async ({
  page,
  sample,
}) => {
  const sent = await fetch(`${sample.url}/v1/traces`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: otlpJson(order, TRACE, Date.now() - 100),
  });
  expect(sent.status).toBe(200);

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
