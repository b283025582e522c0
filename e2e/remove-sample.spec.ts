import { execFile } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';

import { openPage } from './open-page.ts';
import { startSample } from './sample.ts';

const OF_SAMPLE = /\b(?:kv|px|stock|web-\d|host-[abc])\b|quorate-sample/;
const TRACE = 'ab'.repeat(16);
const SERIES = `/api/v1/series?match[]=${encodeURIComponent('{__name__=~".+"}')}`;
const LINES = `/loki/api/v1/query_range?query=${encodeURIComponent('{service_name=~".+"}')}`;
const READS = [
  '/api/clusters',
  '/api/nodes',
  '/api/incidents',
  '/api/alerts?state=firing,pending,resolved',
  '/api/events?limit=500',
  '/api/infrastructure',
  '/api/v2/services',
  '/api/v1/label/node/values',
  '/api/embeds/preview?panel=status',
  SERIES,
  LINES,
];

let product: Product;
let dataDir: string;
let receiver: Awaited<ReturnType<typeof startReceiver>>;
test.beforeAll(async () => {
  dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-'));
  receiver = await startReceiver();
});
test.afterAll(async () => {
  await Promise.all([product.stop(), receiver.stop()]);
  await rm(dataDir, { recursive: true });
});

const textOf = async (address: string): Promise<string> => JSON.stringify(await product.get(address));

const expectOnlyOwnData = async (at: string): Promise<void> => {
  for (const address of [...READS, '/api/senders', `/api/clusters?at=${at}`, `/api/alerts?at=${at}`])
    expect.soft(await textOf(address), address).not.toMatch(OF_SAMPLE);
  expect(await textOf(`/api/v2/trace/${TRACE}`)).toContain('own-span');
  expect(await textOf(SERIES)).toContain('own-span');
  expect(await textOf(LINES)).toContain('own line');
};

test('the sample is removed during an incident, for good, and a user’s service with one of its names stays', async ({
  page,
}) => {
  const sample = await startSample({ dataDir });
  product = sample;
  await product.change('POST /api/receivers', {
    name: 'hook',
    url: receiver.url,
    matchers: ['alertname="NodeDown"'],
    groupWaitMs: 0,
    groupIntervalMs: 1000,
  });
  await product.change('POST /api/v2/spans', [
    {
      traceId: TRACE,
      id: TRACE.slice(16),
      name: 'own-span',
      timestamp: Date.now() * 1000,
      duration: 42,
      localEndpoint: { serviceName: 'shop' },
    },
  ]);
  await product.change('POST /loki/api/v1/push', {
    streams: [{ stream: { service_name: 'shop' }, values: [[`${Date.now()}000000`, 'own line']] }],
  });
  await sample.healthy();
  await sample.fault({ kind: 'kill', node: 'kv-1' });
  await eventually('somebody is paged', () => receiver.received.length > 0);
  for (const address of READS) await eventually(address, async () => OF_SAMPLE.test(await textOf(address)));
  await eventually('spans are counted', async () => (await textOf(SERIES)).includes('own-span'));
  const at = new Date().toISOString();

  await openPage(page, product.url);
  await page.getByRole('button', { name: 'Break something' }).click();
  await page.getByRole('button', { name: 'Stop the sample cluster' }).click();
  await page.waitForEvent('load');
  await expect(page.locator('h1')).toContainText('Start monitoring');
  await eventually('the page is resolved', () => receiver.received.at(-1)?.body.status === 'resolved');
  await expectOnlyOwnData(at);

  // Another run ends with Quorate, and is removed after the restart.
  await product.change('POST /api/demo');
  await sample.healthy();
  await product.stop();
  product = await startProduct({ dataDir });
  // A blocking call would keep us from noticing that the server has closed an idle connection.
  const { stdout } = await promisify(execFile)(process.execPath, [
    'bin/quorate.ts',
    'demo',
    'remove',
    '--url',
    product.url,
  ]);
  expect(stdout).toBe('The sample and its data are removed.\n');
  await expectOnlyOwnData(at);
});
