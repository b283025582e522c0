import { spawnSync } from 'node:child_process';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

let product: Product;
test.beforeAll(async () => {
  product = await startProduct();
});
test.afterAll(() => product.stop());

test('the first pages, which load Next.js together, use the engine that already runs', async () => {
  const pages = await Promise.all(['/', '/nodes', '/alerts'].map((page) => fetch(`${product.url}${page}`)));
  expect(pages.map(({ status }) => status)).toEqual([200, 200, 200]);
  expect((await fetch(`${product.url}/-/ready`)).status).toBe(200);
  expect(product.output()).not.toMatch(/ (?:WARN|ERROR) /);
});

test('a start on a port that is in use says so', () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    ['bin/quorate.ts', 'serve', '--listen', new URL(product.url).host, '--data', product.dataDir],
    { cwd: path.join(import.meta.dirname, '..'), encoding: 'utf8' },
  );
  expect(status).toBe(1);
  expect(stderr).toContain('address already in use');
});
