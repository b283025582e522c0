import { expect, test } from '@playwright/test';
import type { Browser, Page } from 'puppeteer-core';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ReceiversDto } from '#lib/alerting/receivers/api/schema.ts';
import type { RulesDto } from '#lib/alerting/rules/api/schema.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';
import type { NodesDto, StatusDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { BROWSERS } from './browsers.ts';
import { requestInEveryWay } from './foreign-requests.ts';
import type { Kind } from './foreign-requests.ts';
import { createSnippet } from './frames.ts';
import { startDoor, startSite } from './servers.ts';
import type { Door, Site } from './servers.ts';

let product: Product;
let site: Site;
test.beforeAll(async () => {
  site = await startSite();
  site.put('/', '<!doctype html><title>Wiki</title><body></body>');
  product = await startProduct({
    config: 'heartbeats:\n  - name: edge\n    push: { interval: 1s }\n',
  });
  await product.change('POST /api/rules', { group: 'own', name: 'Never', expr: 'vector(1) > 2' });
});
test.afterAll(async () => {
  await product.stop();
  await site.close();
});

/** Everything that a request could have changed. */
const state = async (): Promise<unknown> => {
  const { groups } = await product.get<RulesDto>('/api/rules');
  const { events } = await product.get<EventsDto>('/api/events?limit=200');
  return {
    rules: groups.map(({ name, version, rules }) => ({
      name,
      version,
      rules: rules.map((rule) => [rule.id, rule.version, rule.enabled]),
    })),
    targets: (await product.get<AddedTargetsDto>('/api/targets')).targets,
    receivers: (await product.get<ReceiversDto>('/api/receivers')).receivers,
    nodes: (await product.get<NodesDto>('/api/nodes')).nodes,
    sample: (await fetch(`${product.url}/api/demo`)).status,
    configLoadedAt: (await product.get<StatusDto>('/api/status')).config.loadedAt,
    // On a busy machine, the monitor may report itself as degraded and raise an alert.
    events: events.filter(({ kind }) => !/^(?:monitor|alert)\./.test(kind)),
  };
};

/** Every documented route. */
const routes = async (): Promise<string[]> => {
  const { paths } = await product.get<{ paths: object }>('/api/openapi.json');
  const names: Readonly<Record<string, string>> = { panel: 'chart', name: 'job', node: 'n-1' };
  return Object.keys(paths).map((path) =>
    path.replaceAll(/\{(\w+)\}/g, (_whole, name: string) => names[name] ?? '1'),
  );
};

/** A frame is costly, and so is a form, which needs one. The guard only tells them from other requests for embeds. */
const routesByKind = (all: readonly string[]): Record<Kind, readonly string[]> => {
  const some = all.filter((path, i) => i % 10 === 0 || path.startsWith('/embed/'));
  return { image: all, fetch: all, change: all, stream: all, frame: some, form: some };
};

/** Requests that reach the server without a preflight. */
const SENT: readonly Kind[] = ['image', 'frame', 'form', 'stream'];

/** What a foreign page may get from a server: rejections, and preflights that permit no more than that. */
const isHarmless = ({ method, path, status }: ReturnType<Door['seen']>[number]): boolean => {
  // A ping is permitted by the secret in its path, wherever it comes from.
  if (path.startsWith('/api/ping/')) return status === (method === 'OPTIONS' ? 204 : 404);
  // Status pages are public, and their headers say who may frame them. This one doesn't exist.
  if (method === 'GET' && path.startsWith('/status/1?by=frame')) return status === 404;
  // Heartbeats can only be pushed, so other methods get 405 before anybody checks the origin.
  if (path.startsWith('/api/heartbeats'))
    return status === (method === 'OPTIONS' ? 204 : method === 'POST' ? 403 : 405);
  return status === 403 || (method === 'OPTIONS' && status === 204 && path.startsWith('/embed/'));
};

for (const name of Object.keys(BROWSERS))
  test.describe(name, () => {
    let browser: Browser | null = null;
    let door: Door;
    test.beforeAll(async () => {
      browser = (await BROWSERS[name]?.()) ?? null;
    });
    test.afterAll(() => browser?.close());
    test.beforeEach(async () => {
      test.skip(browser === null, `${name} is not installed`);
      door = await startDoor(product.url, true);
    });
    test.afterEach(() => door.close());
    const openTab = async (address: string): Promise<Page> => {
      const page = await browser!.newPage();
      await page.goto(address);
      return page;
    };

    for (const [first, from] of (['crossSite', 'sameSite'] as const).entries())
      test(`a page of another ${from === 'crossSite' ? 'site' : 'port'} reads and changes nothing`, async () => {
        const [paths, before] = [routesByKind(await routes()), await state()];
        expect(paths.image.length).toBeGreaterThan(40);
        const page = await openTab(`${site[from]}/`);
        expect(await page.evaluate(requestInEveryWay, door.url, paths, first)).toEqual([]);
        for (const kind of SENT)
          await eventually(`${kind}: every route was asked`, () => {
            const requests = door.seen().map(({ path }) => new URL(path, door.url));
            return (
              requests.filter(({ searchParams }) => searchParams.get('by') === kind).length >=
              paths[kind].length
            );
          });
        await page.close();
        expect(door.seen().filter((answer) => !isHarmless(answer))).toEqual([]);
        expect(await state()).toEqual(before);
      });

    test('links from another site open our pages, and they work', async () => {
      const embed = await createSnippet(product.url, 'overview', 'lang=en');
      for (const path of ['/', embed]) {
        site.put('/link', `<!doctype html><title>Wiki</title><a href="${door.url}${path}">Quorate</a>`);
        const page = await openTab(`${site.crossSite}/link`);
        const isLive = () =>
          page.waitForFunction(() =>
            document.querySelector('[data-testid=snapshot-age]')?.textContent?.endsWith(' ago'),
          );
        await Promise.all([page.waitForNavigation(), page.click('a')]);
        await isLive();
        if (path !== embed) {
          await page.reload();
          await isLive();
          await page.click('a[href="/settings/targets"], a[href="/settings"]');
          await page.waitForFunction(() => location.pathname === '/settings/targets');
        }
        await page.close();
      }
      expect(door.seen().filter(({ status }) => status >= 400)).toEqual([]);
    });
  });

test('the image optimizer doesn’t fetch our own routes', async () => {
  for (const path of ['/metrics', '/api/clusters', '/topology'])
    expect(
      (await fetch(`${product.url}/_next/image?url=${encodeURIComponent(path)}&w=640&q=75`)).status,
      path,
    ).toBe(404);
});
