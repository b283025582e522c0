import { globSync, readFileSync } from 'node:fs';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { helpHref, MANUAL_PAGES } from '#lib/view/manual.ts';

import { faultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

let product: Product;
test.beforeAll(async () => {
  product = await startProduct();
});
test.afterAll(() => product.stop());

test('each page of the manual fits a phone, and has its tables, pictures, links and anchors', async ({
  browser,
}) => {
  test.slow();
  const page = await browser.newPage({ javaScriptEnabled: false, viewport: { width: 390, height: 844 } });
  const [targets, links] = [new Set<string>(), new Set<string>()];
  for (const file of globSync(MANUAL_PAGES)) {
    const url = `${product.url}${helpHref(file)}`;
    await page.goto(url);
    const { ids, hrefs, ...shown } = await page.getByRole('article').evaluate((article) => ({
      ids: Array.from(article.querySelectorAll('[id]'), ({ id }) => id),
      hrefs: Array.from(article.querySelectorAll('a'), ({ href }) => href),
      tables: article.querySelectorAll('table').length,
      pictures: [...article.querySelectorAll('img')].filter(({ naturalWidth }) => naturalWidth > 0).length,
      width: document.documentElement.scrollWidth,
    }));
    const count = (pattern: RegExp): number => readFileSync(file, 'utf8').match(pattern)?.length ?? 0;
    expect
      .soft(shown, file)
      .toEqual({ tables: count(/^ *\|[ :|-]*-[ :|-]*\|$/gm), pictures: count(/^ *!\[/gm), width: 390 });
    for (const target of [url, ...ids.map((id) => `${url}#${id}`)]) targets.add(target);
    for (const href of hrefs) if (href.startsWith(product.url)) links.add(decodeURI(href));
  }
  const schema = `${product.url}/help/reference/quorate.schema.json`;
  expect([...links.difference(targets)]).toEqual([schema]);
  expect((await fetch(schema)).status).toBe(200);
});

test('Help leads to the heading that a link names', async ({ page }) => {
  await openPage(page, product.url);
  await page.getByRole('link', { name: 'Help', exact: true }).click();
  await page.getByRole('article').getByRole('link', { name: 'Getting started' }).first().click();
  await page.getByRole('link', { name: 'removes its data' }).click();
  await expect(page.getByRole('heading', { name: 'Removing the sample' })).toBeInViewport();
  expect(await faultsOf(page)).toEqual([]);
});

test('Help shows no other file of the installation', async () => {
  for (const name of ['missing', '..%2F..%2FCONTRIBUTING', '..%2FCOMMIT'])
    expect((await fetch(`${product.url}/help/${name}`)).status, name).toBe(404);
});
