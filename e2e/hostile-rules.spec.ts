import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { openPage } from './open-page.ts';

const draft = { group: 'g', name: 'A', expr: 'up == 0' };
const query = { expr: 'count_over_time(vector(1)[1h:10ms])', eval_time: '0s', exp_samples: [] };
/** Within every limit, but its unit tests take longer than a request may. */
const SLOW = {
  ...draft,
  id: null,
  tests: JSON.stringify({ tests: [{ input_series: [], promql_expr_test: Array(600).fill(query) }] }),
};

let product: Product;
test.beforeAll(async () => {
  product = await startProduct();
});
test.afterAll(() => product.stop());

const post = async (address: string, body: unknown): Promise<{ status: number; message: string }> => {
  const response = await fetch(`${product.url}${address}`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify(body),
  });
  const { message } = (await response.json()) as { message: string }; // the documented shape of a problem
  return { status: response.status, message };
};

test('every page responds while slow rules are tested, until they are rejected', async ({ page }) => {
  await openPage(page, product.url); // the first page also loads Next.js
  let isAnswered = false;
  const slow = post('/api/rules/test', SLOW).finally(() => (isAnswered = true));
  await openPage(page, `${product.url}/rules`);
  await expect(page.getByRole('main')).toBeVisible();
  for (const address of ['/api/status', '/api/rules', '/api/v1/query?query=1', '/metrics'])
    expect((await fetch(`${product.url}${address}`)).status, address).toBe(200);
  expect(isAnswered, 'the pages did not wait for it').toBe(false);
  expect(await slow).toEqual({ status: 413, message: 'this takes longer than 6 s; send less at once' });
  expect((await post('/api/rules/render', draft)).status, 'the next rules are read').toBe(200);
});

test('SIGTERM stops the process even while rules are being tested', async () => {
  const slow = post('/api/rules/test', SLOW).catch(() => 'the connection was closed');
  const { status } = await fetch(`${product.url}/api/status`);
  expect(status).toBe(200);
  product.process.kill('SIGTERM');
  await eventually('it has ended', () => product.process.exitCode !== null, 3000);
  expect(product.process.exitCode).toBe(0);
  await slow;
});
