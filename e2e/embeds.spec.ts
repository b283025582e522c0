import { existsSync, globSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import type { Frame, Page } from '@playwright/test';
import puppeteer from 'puppeteer-core';

import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodesDto } from '#lib/status/schema.ts';

import { faultsOf, seriousFaultsOf } from './accessibility.ts';
import { createSnippet, createSnippets, dataOf, hostPage, PANEL_NAMES, PANELS } from './frames.ts';
import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';
import { startDoor, startSite } from './servers.ts';
import type { Site } from './servers.ts';
import { unfold } from './unfold.ts';

const root = path.join(import.meta.dirname, '..');
const FIREFOX = '/usr/bin/firefox-esr';

/** Replaces the list of sites that may frame panels. */
const allow = async (
  { url, dataDir }: Product,
  origins: readonly string[],
  unsigned = false,
): Promise<void> => {
  await writeFile(
    path.join(dataDir, 'quorate.yml'),
    `embed: { allowed_origins: ${JSON.stringify(origins)}, allow_unsigned: ${unsigned} }\n`,
  );
  expect((await fetch(`${url}/-/reload`, { method: 'POST' })).ok).toBe(true);
};

let product: Product;
let allowed: Site;
let foreign: Site;
/** The path of each panel's snippet. */
let snippets: ReadonlyMap<string, string>;
const pathOf = (panel: string): string => snippets.get(panel) ?? '';
test.beforeAll(async ({ shared }) => {
  product = shared;
  allowed = await startSite();
  foreign = await startSite();
  await allow(product, [allowed.sameSite, allowed.crossSite]);
  await eventually('every node was measured', async () => {
    const { nodes } = await product.get<NodesDto>('/api/nodes');
    return nodes.length === 10 && nodes.every((node) => node.phi !== null);
  });
  await eventually(
    'the cluster has a verdict',
    async () => (await fetch(`${product.url}/api/clusters/kv`)).ok,
  );
  snippets = await createSnippets(product.url);
  const addresses = [...snippets.values()].map((snippet) => product.url + snippet);
  for (const site of [allowed, foreign]) {
    site.put('/', hostPage(addresses));
    site.put('/other-sandboxes', hostPage(addresses, 1));
  }
});
test.afterAll(async () => {
  await Promise.all([allowed.close(), foreign.close()]);
});

/** The pages of a site with a frame for each panel: once on our site, once on another one. */
const hostsOn = ({ sameSite, crossSite }: Site): string[] => [`${sameSite}/`, `${crossSite}/other-sandboxes`];

const framesOf = (page: Page): Frame[] => page.frames().filter((frame) => frame !== page.mainFrame());
const panelFrame = (page: Page, panel: string): Frame | undefined =>
  framesOf(page).find((frame) => new URL(frame.url()).pathname === `/embed/${panel}`);
const INVALID_TOKEN = 'This snippet has expired, or was revoked or changed. Make a new one under Embed.';

/** Chromium shows an error page in place of a page that must not be framed. */
const isRefused = (frame: Frame): boolean => frame.url().startsWith('chrome-error://');

const framedBy = async (page: Page, address: string, frames: number): Promise<void> => {
  await page.goto(address);
  await expect.poll(() => framesOf(page).length).toBe(frames);
};

test('Chromium: every panel renders and reads its data on allowed pages, whatever the frame’s sandbox, and on no others @quick', async ({
  page,
}) => {
  const errors: string[] = [];
  page.on('pageerror', (error) => errors.push(error.message));
  for (const host of hostsOn(allowed)) {
    await framedBy(page, host, PANEL_NAMES.length);
    for (const panel of PANEL_NAMES) {
      const what = `${panel} on ${host}`;
      await expect.poll(() => panelFrame(page, panel) !== undefined, { message: what }).toBe(true);
      const frame = panelFrame(page, panel);
      await frame?.locator('[data-testid="panel"]').scrollIntoViewIfNeeded();
      await expect(frame!.locator(PANELS[panel]!.shows).first(), what).toBeAttached();
      await expect(frame!.getByTestId('sentence'), what).not.toBeEmpty();
      await expect(frame!.getByTestId('snapshot-age'), what).toHaveText(/ ago$/);
    }
  }
  expect(errors).toEqual([]);
  expect(await page.context().cookies()).toEqual([]);
  for (const host of hostsOn(foreign)) {
    await framedBy(page, host, PANEL_NAMES.length);
    await expect.poll(() => framesOf(page).every(isRefused), { message: host }).toBe(true);
    for (const frame of framesOf(page)) await expect(frame.getByTestId('panel')).toHaveCount(0);
  }
});

test('Firefox: the same', async () => {
  test.skip(!existsSync(FIREFOX), `${FIREFOX} is not installed`);
  const browser = await puppeteer.launch({ browser: 'firefox', executablePath: FIREFOX });
  try {
    const page = await browser.newPage();
    const frames = () => page.frames().filter((frame) => frame !== page.mainFrame());
    for (const host of hostsOn(allowed)) {
      await page.goto(host);
      for (const panel of PANEL_NAMES)
        await eventually(`${panel} renders on ${host}`, async () => {
          const frame = frames().find((each) => each.url().includes(`/embed/${panel}?`));
          await (await frame?.$('[data-testid=panel]'))?.evaluate((element) => element.scrollIntoView());
          return frame?.evaluate(
            (shows) =>
              document.querySelector(shows) !== null &&
              (document.querySelector('[data-testid=snapshot-age]')?.textContent ?? '').endsWith(' ago'),
            PANELS[panel]?.shows ?? '',
          );
        });
    }
    for (const host of hostsOn(foreign)) {
      await page.goto(host);
      await eventually(
        `every frame on ${host} is refused`,
        () =>
          frames().length === PANEL_NAMES.length &&
          frames().every((frame) => !frame.url().startsWith('http')),
      );
      const panels = await Promise.all(
        frames().map((frame) =>
          frame.evaluate(() => document.querySelectorAll('[data-testid=panel]').length).catch(() => 0),
        ),
      );
      expect(
        panels.every((count) => count === 0),
        host,
      ).toBe(true);
    }
  } finally {
    await browser.close();
  }
});

/** A path for every page and every documented route. */
const addresses = async (): Promise<string[]> => {
  const names: Readonly<Record<string, string>> = {
    cluster: 'kv',
    node: 'kv-1',
    panel: 'cluster',
    name: 'job',
    '...missing': 'nowhere/at/all',
  };
  const pages = globSync('app/**/page.tsx', { cwd: root }).map((file) =>
    `/${path.dirname(file).slice('app/'.length)}`.replaceAll(/\/\([^)]*\)/g, '').replace(/^\/\.$/, '/'),
  );
  const { paths } = await product.get<{ paths: object }>('/api/openapi.json');
  return [...pages, ...Object.keys(paths)].map((address) =>
    address.replaceAll(/[[{]([^\]}]+)[\]}]/g, (_whole, name: string) => names[name] ?? '1'),
  );
};

test('no page other than an embed can be framed', async ({ page }) => {
  const all = [
    ...(await addresses()),
    '/embed',
    '/embed/cluster/more',
    '/api/heartbeats/kv-1/more',
    '/api/heartbeatsmore',
    '/_next/static/nothing',
  ];
  expect(all.length).toBeGreaterThan(60);
  expect(all).toContain('/embed/cluster');
  for (const address of all.filter((each) => each !== '/embed/cluster')) {
    const stopped = new AbortController();
    const { headers } = await fetch(`${product.url}${address === '' ? '/' : address}`, {
      signal: stopped.signal,
      redirect: 'manual',
    });
    stopped.abort();
    expect(headers.get('x-frame-options'), address).toBe('DENY');
    expect(headers.get('content-security-policy'), address).toContain("frame-ancestors 'none'");
  }
  const pages = ['/', '/topology', '/nodes', '/nodes/kv-1', '/settings/targets', '/nowhere', '/embed'];
  allowed.put('/pages', hostPage(pages.map((address) => product.url + address)));
  await framedBy(page, `${allowed.sameSite}/pages`, pages.length);
  await expect.poll(() => framesOf(page).every(isRefused)).toBe(true);
});

test('embeds use no cookies, no browser storage and no live stream', async ({ page }) => {
  for (const panel of PANEL_NAMES)
    for (const address of [pathOf(panel), dataOf(pathOf(panel)).replace('&lang=en', '')]) {
      const response = await fetch(product.url + address, {
        headers: { cookie: 'theme=dark; lang=zh', 'accept-language': 'en' },
      });
      expect(response.ok, address).toBe(true);
      expect(response.headers.get('set-cookie'), address).toBeNull();
      const text = await response.text();
      expect(text, address).not.toContain('data-theme="dark"');
      expect(text, address).not.toContain('zh-CN');
    }
  const requests: string[] = [];
  page.context().on('request', (request) => requests.push(new URL(request.url()).pathname));
  await page.context().addCookies([{ name: 'theme', value: 'dark', url: product.url }]);
  await framedBy(page, `${allowed.sameSite}/`, PANEL_NAMES.length);
  const frame = panelFrame(page, 'overview')!; // the one without a sandbox, which has no storage
  await expect(frame.getByTestId('snapshot-age')).toHaveText(/ ago$/);
  const kept = await frame.evaluate(() => [
    document.querySelector('main')?.dataset.theme,
    localStorage.length + sessionStorage.length,
  ]);
  expect(kept).toEqual(['light', 0]);
  expect(requests.filter((address) => address === '/api/stream' || address === '/live-worker.js')).toEqual(
    [],
  );
});

test('a panel that has nothing valid to show displays one sentence in its frame, in the requested language', async ({
  page,
}) => {
  const overview = pathOf('overview');
  const chart = pathOf('chart');
  for (const [address, sentence, status] of [
    [overview.replace('refresh=5s', 'refresh=1s'), 'refresh=“1s” isn’t valid', 200],
    [overview.replace('lang=en', 'lang=zh').replace('refresh=5s', 'refresh=1s'), 'refresh=“1s” 无效', 200],
    [`${overview}&cluster=kv`, INVALID_TOKEN, 403],
    [chart.replace('lang=en', 'lang=zh').replace('range=5m', 'range=7d'), '此嵌入代码已被撤销或修改', 403],
    ['/embed/overview?lang=en&token=x', INVALID_TOKEN, 403],
    ['/embed/weather?lang=en&token=x', INVALID_TOKEN, 403],
  ] as const) {
    const response = await page.goto(product.url + address);
    expect(response?.status(), address).toBe(status);
    await expect(page.getByTestId('panel'), address).toHaveCount(1);
    await expect(page.getByTestId('sentence'), address).toContainText(sentence);
  }
});

/**
 * Fetches addresses from a sandboxed frame, which has no origin, on a foreign page.
 * @returns the status and body of each response
 */
const readSandboxed = async (page: Page, addresses: readonly string[]): Promise<[number, string][]> => {
  const script = `Promise.all(${JSON.stringify(addresses)}.map(async (address) => {
    const response = await fetch(address);
    return [response.status, await response.text()];
  })).then((answers) => parent.postMessage(answers, '*'))`;
  foreign.put(
    '/sandboxed',
    `<!doctype html><title>Host</title><script>
      addEventListener('message', ({ data }) => { document.title = 'done'; window.answers = data; });
    </script><iframe sandbox="allow-scripts" srcdoc="<script>${script.replaceAll('"', '&quot;')}</script>"></iframe>`,
  );
  await page.goto(`${foreign.crossSite}/sandboxed`);
  await expect(page).toHaveTitle('done');
  return page.evaluate(() => (globalThis as unknown as { answers: [number, string][] }).answers);
};

test('a sandboxed frame on any page can read what its snippet shows, but can’t run queries of its own', async ({
  page,
}) => {
  const chart = product.url + dataOf(pathOf('chart'));
  const requests = [
    `${product.url}/embed/chart/data?query=up&range=5m`,
    chart.replace('query=quorate_node_suspicion_phi', 'query=up'),
    chart.replace('range=5m', 'range=7d'),
    chart.replace('/chart/', '/overview/'),
    `${chart}&node=kv-1`,
  ];
  for (const [status, body] of await readSandboxed(page, requests)) {
    expect(status).toBe(403);
    expect(Object.keys(JSON.parse(body) as object).sort()).toEqual(['code', 'field', 'message']);
    expect(body).not.toMatch(/kv|series/);
  }
  const [own] = await readSandboxed(page, [chart]);
  expect(own?.[0]).toBe(200);
  expect(own?.[1]).toContain('quorate_node_suspicion_phi');
});

test('an address without a token shows in every frame of an allowed page, which reads its data only if that is allowed', async ({
  page,
}) => {
  const address = `${product.url}/embed/cluster?cluster=kv&lang=en`;
  for (const site of [allowed, foreign]) site.put('/unsigned', hostPage([address, address, address]));
  const statusOfData = (): Promise<number> =>
    page.evaluate(async (data) => (await fetch(data)).status, dataOf(address));
  await framedBy(page, `${allowed.crossSite}/unsigned`, 3);
  for (const frame of framesOf(page)) await expect(frame.getByTestId('snapshot-age')).toHaveText(/ ago$/);
  expect(await statusOfData()).toBe(403);

  await allow(product, [allowed.sameSite, allowed.crossSite], true);
  expect(await statusOfData()).toBe(200);
  await framedBy(page, `${foreign.crossSite}/unsigned`, 3);
  await expect.poll(() => framesOf(page).every(isRefused)).toBe(true);
  expect(await statusOfData()).toBe(403);
  expect(await readSandboxed(page, [dataOf(address)])).toEqual([
    [403, expect.stringContaining('embed.allow_unsigned')],
  ]);
  await allow(product, [allowed.sameSite, allowed.crossSite]);
});

test('a panel for a past time names that time', async ({ page }) => {
  const at = new Date().toISOString();
  await page.goto(product.url + (await createSnippet(product.url, 'cluster', `cluster=kv&lang=en&at=${at}`)));
  await expect(page.getByTestId('snapshot-age')).toContainText('as of');
  await expect(page.getByTestId('sentence')).toContainText('kv is healthy');
});

test('more embeds and open tabs than a browser has connections stay up to date with a single live stream', async ({
  browser,
}) => {
  const door = await startDoor(product.url);
  const context = await browser.newContext();
  try {
    const tabs = await Promise.all(Array.from({ length: 6 }, () => context.newPage())); // a browser's limit per host
    await Promise.all(tabs.map((tab) => tab.goto(`${door.url}/incidents`)));
    allowed.put('/seven', hostPage(PANEL_NAMES.map((panel) => door.url + pathOf(panel))));
    const host = await context.newPage();
    await framedBy(host, `${allowed.sameSite}/seven`, PANEL_NAMES.length);
    const reads = (panel: string) =>
      door.seen().filter(({ path: read }) => read.startsWith(`/embed/${panel}/data?`));
    await eventually('every embed has refreshed its data', () =>
      PANEL_NAMES.every((panel) => reads(panel).length >= 2),
    );
    for (const tab of tabs)
      await expect(tab.getByTestId('snapshot-age'), 'a tab is at most 5 s behind').toHaveText(
        /(?:\b[0-4](?:\.\d)?.s|\d+.ms) ago/,
      );
    for (const frame of framesOf(host))
      await expect(frame.getByTestId('snapshot-age'), 'an embed is at most one refresh behind').toHaveText(
        /^(?:[0-7].s|0.ms) ago$/,
      );
    await eventually('one stream is open and nothing waits', () => {
      const open = door.open();
      return open.length === 1 && (open[0] ?? '').startsWith('/api/stream');
    });
    expect(door.seen().filter(({ status }) => status === 0 || status >= 400)).toEqual([]);
  } finally {
    await context.close();
    await door.close();
  }
});

test('no panel has accessibility violations or scrolls sideways, in both themes and languages, down to 280 px', async ({
  page,
}) => {
  for (const [theme, lang, width] of [
    ['light', 'en', 640],
    ['dark', 'zh', 280],
  ] as const) {
    await page.setViewportSize({ width, height: 260 });
    for (const panel of PANEL_NAMES) {
      await page.goto(`${product.url}${pathOf(panel).replace('lang=en', `lang=${lang}`)}&theme=${theme}`);
      await expect(page.locator(PANELS[panel]!.shows).first()).toBeAttached();
      expect(await faultsOf(page), `${panel} ${theme} ${lang} ${width}`).toEqual([]);
      expect(
        await page.evaluate(() => document.documentElement.scrollWidth - innerWidth),
        `${panel} at ${width} px`,
      ).toBeLessThanOrEqual(0);
    }
  }
});

test('the Embed dialog previews the panel, lists the sites that may frame it, and creates its HTML snippet', async ({
  page,
}) => {
  await openPage(page, `${product.url}/topology?cluster=kv`);
  await page.getByRole('button', { name: 'Embed' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByTestId('map')).toBeVisible();
  await dialog.getByLabel('Panel').selectOption('cluster');
  await unfold(page, 'Range, look and size');
  await dialog.getByLabel('Range').selectOption('1h');
  await expect(dialog.getByTestId('sentence')).toContainText('kv is healthy');
  await expect(dialog.getByTestId('origins')).toContainText(allowed.crossSite);
  await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
  expect(await seriousFaultsOf(page, '[role="dialog"]')).toEqual([]);
  const html = dialog.getByTestId('snippet');
  await expect(html).toContainText(`<iframe src="${product.url}/embed/cluster?cluster=kv&amp;range=1h`);
  const token = /token=[^&"]+/.exec(await html.innerText())?.[0] ?? 'no token';

  await dialog.getByLabel('Theme').selectOption('dark');
  await dialog.getByLabel('Language').selectOption('zh');
  await expect(dialog.getByTestId('sentence')).toContainText('kv 正常');
  await expect(html, 'another look needs no other token').toContainText(token);
  const snippet = await html.innerText();
  allowed.put('/snippet', `<!doctype html><title>Host</title>${snippet}`);
  const host = await page.context().newPage();
  await framedBy(host, `${allowed.crossSite}/snippet`, 1);
  await expect(framesOf(host)[0]!.getByTestId('sentence')).toContainText('kv 正常');

  await dialog.getByLabel('Range').selectOption('6h');
  await expect(html, 'other content needs another snippet').toHaveCount(0);
  await dialog.getByLabel('Panel').selectOption('chart');
  await dialog.getByLabel('Expression', { exact: true }).fill('sum(');
  await dialog.getByLabel('Expression', { exact: true }).press('Enter');
  await dialog.getByRole('button', { name: 'Copy', exact: true }).click();
  await expect(dialog.getByRole('alert')).toContainText('Invalid expression.');
});

test('snippets are listed under Embeds and can be revoked there by keyboard, also on phones; open panels say so', async ({
  page,
}) => {
  const snippet = await createSnippet(product.url, 'leader', 'cluster=kv&range=1h&lang=en');
  const panel = await page.context().newPage();
  await panel.clock.install();
  await panel.goto(product.url + snippet);
  await expect(panel.getByTestId('snapshot-age')).toHaveText(/ ago$/);
  const id = /token=(\w+)/.exec(snippet)?.[1] ?? '';
  for (const [theme, lang, width] of [
    ['dark', 'zh', 360],
    ['light', 'en', 1440],
  ] as const) {
    await page.context().addCookies([
      { name: 'theme', value: theme, url: product.url },
      { name: 'lang', value: lang, url: product.url },
    ]);
    await page.setViewportSize({ width, height: 800 });
    await openPage(page, `${product.url}/embeds`);
    const row = page.locator(`[data-snippet="${id}"]`);
    await row.scrollIntoViewIfNeeded();
    await expect(row).toContainText(lang === 'en' ? 'Leader and roles kv' : '领导者与角色 kv');
    expect(await row.evaluate((element) => element.getBoundingClientRect().right)).toBeLessThanOrEqual(width);
    expect(await faultsOf(page, 'section:has([data-snippet])')).toEqual([]);
    await row.getByRole('button').press('Enter');
    const question = page.getByRole('dialog').last();
    await expect(question).toContainText(lang === 'en' ? 'You cannot undo this.' : '此操作无法恢复。');
    expect(await faultsOf(page, '.pop')).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(row.getByRole('button')).toBeFocused();
  }
  await page.keyboard.press('Enter');
  await page.getByRole('dialog').last().getByRole('button', { name: 'Revoke' }).press('Enter');
  await expect(page.locator(`[data-snippet="${id}"]`)).toHaveCount(0);
  expect((await fetch(product.url + snippet)).status).toBe(403);
  await panel.clock.runFor(10_000); // until it refreshes
  await expect(panel.getByTestId('sentence')).toHaveText(INVALID_TOKEN);
});

test('after the last allowed origin is removed, panels can no longer be framed', async ({ page }) => {
  const overview = pathOf('overview');
  allowed.put('/one', hostPage([product.url + overview]));
  await framedBy(page, `${allowed.sameSite}/one`, 1);
  await expect(framesOf(page)[0]!.getByTestId('sentence')).not.toBeEmpty();
  await allow(product, []);
  await framedBy(page, `${allowed.sameSite}/one`, 1);
  await expect.poll(() => framesOf(page).every(isRefused)).toBe(true);
  const data = product.url + dataOf(overview);
  expect((await fetch(data, { headers: { origin: 'null' } })).status).toBe(403);
  expect((await fetch(data, { headers: { origin: allowed.sameSite } })).status).toBe(403);
  expect((await fetch(data)).status).toBe(200);
});
