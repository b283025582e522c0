import { globSync, rmSync } from 'node:fs';
import path from 'node:path';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { openAccounts } from '#lib/accounts/accounts.ts';
import { encodePage } from '#lib/metrics/tsdb/page.ts';
import { writeJsonFile } from '#lib/runtime/json-file.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { openAliases } from '#lib/traces/service/aliases.ts';
import { SqliteObjects } from '#lib/storage/state/sqlite-objects.ts';

export const ADMIN = { name: 'admin', password: 'correct horse battery' };
export const OLD_SAMPLES = 60;

const writeBlock = async (folder: string): Promise<void> => {
  const minMs = Date.now() - 3_600_000;
  const samples = Array.from({ length: OLD_SAMPLES }, (_, i) => ({
    at: minMs + i * 1000,
    value: i,
    stale: false,
  }));
  const writer = openSampleWriter(folder);
  writer.journal({
    seq: 1,
    series: [{ ref: 0, clock: null, report: false, labels: { __name__: 'old' } }],
    data: Uint8Array.of(0),
  });
  const pages = [encodePage([{ ref: 0, samples }])];
  await writer.seal({ throughSeq: 1, minMs, maxMs: minMs + 60_000, samples: OLD_SAMPLES, pages, refs: [0] });
  writer.close();
};

const pushLines = (product: Product, count: number): Promise<unknown> => {
  const values = Array.from({ length: count }, (_, i) => [
    `${Date.now()}000000`,
    `line ${i} ${'x'.repeat(4000)}`,
  ]);
  return product.change('POST /loki/api/v1/push', { streams: [{ stream: { job: 'kept' }, values }] });
};

const pushSpans = (product: Product, count: number): Promise<unknown> =>
  product.change(
    'POST /api/v2/spans',
    Array.from({ length: count }, (_, i) => ({
      traceId: String(i + 1).padStart(32, '0'),
      id: String(count).padStart(16, '0'),
      name: 'buy',
      timestamp: Date.now() * 1000,
      duration: i + 1,
      localEndpoint: { serviceName: 'shop' },
    })),
  );

/** Moves the users and targets of a used folder back into the files of format 1. */
export const toFormerFormat = async (folder: string): Promise<void> => {
  const rows = await new SqliteObjects(folder).load();
  const all = (of: string): unknown[] =>
    rows.filter(({ kind }) => kind === of).map(({ value }): unknown => JSON.parse(value));
  const files = {
    'accounts.json': { users: all('user'), sessions: [], tokens: [], invitations: [] },
    'watched.json': all('target'),
  };
  for (const [name, content] of Object.entries(files)) writeJsonFile(path.join(folder, name), content);
  writeJsonFile(path.join(folder, 'folder.json'), { format: 1, files: Object.keys(files) });
  rmSync(path.join(folder, 'objects.db'));
};

/** Fills a data folder with every kind of file. @param address a target to add, as `host:port` */
export const useFolder = async (folder: string, address: string): Promise<void> => {
  await (await openStateWriter(folder)).close();
  await writeBlock(folder);
  const objects = await openObjects(folder);
  const { users } = openAccounts(objects, Date.now, () => ({
    isRequired: true,
    isAnonymousReader: false,
    tokens: [],
  }));
  await users.setPassword((await users.create(ADMIN.name, 'administrator')).id, ADMIN.password, null);
  await openAliases(objects).assign('shop', address);
  writeJsonFile(path.join(folder, 'damages.json'), []);
  const product = await startProduct({ dataDir: folder });
  const has = (pattern: string): boolean => globSync(pattern, { cwd: folder }).length > 0;
  try {
    await product.change('POST /api/targets', { kind: 'tcp', address, name: 'added' });
    await product.change('POST /api/dashboards', { name: 'kept' });
    await product.change('POST /api/views', { name: 'kept', href: '/nodes' });
    await product.change('POST /api/embeds', { panel: 'overview' });
    for (let i = 0; i < 5; i += 1) await pushLines(product, 1000);
    await pushSpans(product, 10_000);
    await eventually('segments', () => has('logs/*.segment') && has('traces/*.spans'));
    for (const count of [2, 3, 50]) await Promise.all([pushLines(product, count), pushSpans(product, count)]);
  } finally {
    await product.stop();
  }
};
