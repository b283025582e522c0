import { execFileSync } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { pathToFileURL } from 'node:url';

import { expect, test } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product, ProductOptions } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

const root = path.join(import.meta.dirname, '..');
const NOBODY = 65_534;
const MB = 1024 * 1024;

const run = (program: string, ...args: string[]): string =>
  execFileSync(program, args, { cwd: root, encoding: 'utf8' }).trim();

const healthy = (product: Product, id: string): Promise<boolean> =>
  eventually(`${id} is healthy`, async () =>
    (await product.get<ClustersDto>('/api/clusters')).clusters.some(
      (cluster) => cluster.id === id && cluster.verdict.level === 'healthy',
    ),
  );

let folder: string;
test.beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-package-'));
  chmodSync(folder, 0o755);
});
test.afterEach(() => rmSync(folder, { recursive: true, force: true }));

const pack = (): string => {
  const tarball = path.join(folder, run('npm', 'pack', '--silent', '--pack-destination', folder));
  expect(statSync(tarball).size).toBeLessThan(30 * MB);
  return tarball;
};

for (const [name, sourceOf] of Object.entries({
  'a tarball': pack,
  'a git URL': () => `git+${pathToFileURL(root).href}`,
}))
  test(`installed from ${name}, it runs as an ordinary user, and a new installation keeps the data`, async ({
    page,
  }) => {
    test.skip(noEtcd !== null, noEtcd ?? '');
    test.setTimeout(900_000); // from git, npm builds it
    const [prefix, home] = [path.join(folder, 'prefix'), path.join(folder, 'home')];
    mkdirSync(home);
    chmodSync(home, 0o777);
    const install = (source: string): string =>
      run('npm', 'install', '--global', '--prefer-offline', '--prefix', prefix, source);
    install(sourceOf());
    expect(Number.parseInt(run('du', '-sm', prefix), 10)).toBeLessThan(350);
    const command = path.join(prefix, 'bin/quorate');
    expect(run(command, '--version')).toContain(`(${run('git', 'rev-parse', '--short=8', 'HEAD')})`);

    const etcd = await startEtcd();
    const start = (options: ProductOptions): Promise<Product> =>
      startProduct({
        config: `clusters: [{ name: orders, system: etcd, seeds: ["${etcd.members[0]?.address}"] }]`,
        dataDir: path.join(home, 'data'),
        isConfigApart: true,
        installed: {
          node: path.join(
            prefix,
            `lib/node_modules/quorate/node_modules/node-linux-${process.arch}/bin/node`,
          ),
          spawn: { cwd: home, ...(process.getuid?.() === 0 ? { uid: NOBODY, gid: NOBODY } : {}) },
        },
        command: [command],
        ...options,
      });
    let product: Product | undefined;
    try {
      product = await start({ demo: true });
      for (const id of ['orders', 'kv']) await healthy(product, id);
      const embed = await product.change<NewSnippetDto>('POST /api/embeds', {
        panel: 'cluster',
        cluster: 'orders',
      });
      for (const address of ['/clusters/orders', embed.path]) {
        await page.goto(`${product.url}${address}`);
        await expect(page.getByText(/is the leader|is healthy/).first()).toBeVisible();
      }
      const image = await fetch(`${product.url}${embed.path.replace('?', '/image?')}`);
      expect(image.headers.get('content-type')).toBe('image/png');
      const { events } = await product.get<EventsDto>('/api/events?cluster=orders');
      expect(events).not.toEqual([]);
      expect(await product.stop()).toBe(0);
      expect(existsSync(path.join(home, 'data/state.db'))).toBe(true);

      install(pack());
      // As with an older Node.js, the command stays as the parent of the server.
      product = await start({ command: ['--import=data:text/javascript,delete process.execve', command] });
      const kept = await product.get<EventsDto>('/api/events?cluster=orders');
      expect(kept.events.map(({ id }) => id)).toEqual(expect.arrayContaining(events.map(({ id }) => id)));
      expect(await product.stop()).toBe(0);
    } finally {
      await product?.stop();
      await etcd.stop();
    }
  });
