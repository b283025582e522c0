import { expect, test } from '@playwright/test';
import type { FrameLocator, Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { EMBED_PANELS } from '#lib/embeds/api/schema.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import { shopMetrics } from '#lib/infrastructure/testdata/istio.ts';
import { embedSnippet } from '#lib/view/format/embed-snippet.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { createSnippet } from './frames.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startSite } from './servers.ts';
import type { Site } from './servers.ts';
import { startFleet } from './simulated-fleet.ts';
import type { Fleet } from './simulated-fleet.ts';
import { unfold } from './unfold.ts';

/** What other people see of one fleet as it breaks: panels in frames of four sizes, and a status page. */

const SIZES = [
  [300, 150],
  [350, 220],
  [640, 460],
  [1920, 1080],
] as const;
/** A dashboard scrolls instead. */
const PANELS = EMBED_PANELS.filter((panel) => panel !== 'dashboard');
const CLUSTER = 'prod-eu-central-1-billing-kv0';
const OPTIONS: Readonly<Record<string, string>> = {
  cluster: `cluster=${CLUSTER}`,
  topology: `cluster=${CLUSTER}`,
  leader: `cluster=${CLUSTER}`,
  chart: 'query=quorate_node_suspicion_phi&title=<b>Suspicion</b>&unit=percent',
};

const running = new AsyncDisposableStack();
let fleet: Fleet;
let product: Product;
let site: Site;
let host: Page;
let reader: Page;
let isMeshFailing = false;

test.describe.configure({ mode: 'serial' });
test.beforeAll(async ({ browser }) => {
  fleet = running.adopt(await startFleet([5, 3, 3, 3, 3, 3], [6]), async (own) => void (await own.stop()));
  site = running.adopt(await startSite(), (own) => own.close());
  let calls = 0;
  let failed = 0;
  const mesh = await serveMetrics(() =>
    shopMetrics({
      'frontend>checkout': [(calls += 20), 0],
      'frontend>catalog': [calls, 0],
      'checkout>prod-eu-central-1-payment-authorization': [calls, (failed += isMeshFailing ? 20 : 0)],
    }),
  );
  running.defer(mesh.stop);
  product = await startProduct({
    config: JSON.stringify({
      ...fleet.config,
      scrape_configs: [
        { job_name: 'mesh', scrape_interval: '1s', static_configs: [{ targets: [mesh.address] }] },
      ],
      embed: { allowed_origins: [site.crossSite] },
    }),
  });
  running.defer(async () => void (await product.stop()));
  await expect
    .poll(() => product.get(`/api/clusters/${CLUSTER}`).catch(() => ({})))
    .toMatchObject({ verdict: { level: 'healthy' } });
  const frames = PANELS.map(async (panel) => {
    const path = await createSnippet(product.url, panel, `${OPTIONS[panel] ?? ''}&range=5m&refresh=5s`);
    return `<iframe id="${panel}" src="${product.url}${path}" style="border: 0"></iframe>`;
  });
  site.put('/', `<!doctype html><title>Host</title>${(await Promise.all(frames)).join('\n')}`);
  host = running.use(await browser.newPage());
  reader = running.use(await browser.newPage());
  await host.goto(site.crossSite);
});
test.afterAll(() => running.disposeAsync());

const frameOf = (panel: string): FrameLocator => host.frameLocator(`#${panel}`);

/** Runs in a frame. Returns what reaches beyond it, or beyond a box that would cut it without an ellipsis. */
const outside = (main: Element, width: number): string[] => {
  const visit = (element: Element, limit: DOMRect): string[] => {
    if (element.matches('.sr-only') || !element.checkVisibility({ visibilityProperty: true })) return [];
    const box = element.getBoundingClientRect();
    const excess = Math.max(
      limit.left - box.left,
      limit.top - box.top,
      box.right - limit.right,
      box.bottom - limit.bottom,
    );
    if (excess > 1.5 && box.width * box.height > 0)
      return [`${excess} px: ${element.outerHTML.slice(0, 200)}`];
    const { overflowY, textOverflow } = getComputedStyle(element);
    if (textOverflow === 'ellipsis' || element.matches('svg')) return [];
    return [...element.children].flatMap((child) => visit(child, overflowY === 'visible' ? limit : box));
  };
  const { scrollWidth, scrollHeight } = document.documentElement;
  if (scrollWidth !== width || scrollHeight > innerHeight)
    return [`it takes ${scrollWidth} × ${scrollHeight}`];
  return visit(main, new DOMRect(0, 0, innerWidth, innerHeight));
};

const checkSizes = async (state: string): Promise<void> => {
  for (const size of SIZES) {
    const [width, height] = size;
    // Browsers lay out only the frames that are in view, so large ones are shown at a smaller scale.
    const scale = Math.min(1, 480 / width);
    await host.setViewportSize({ width: 4 * width * scale + 40, height: 4 * height * scale + 40 });
    await host.addStyleTag({
      content: `iframe { width: ${width}px; height: ${height}px } body { width: ${4 * width + 20}px; scale: ${scale}; transform-origin: 0 0 }`,
    });
    const faults = async (): Promise<string[]> => {
      const all = PANELS.map(async (panel) =>
        (await frameOf(panel).locator('main').evaluate(outside, width)).map((fault) => `${panel}: ${fault}`),
      );
      return (await Promise.all(all)).flat();
    };
    await expect.poll(faults, { message: `${state}, ${size.join(' × ')}` }).toEqual([]);
    const map = frameOf('topology').getByTestId(width > 600 ? 'map' : 'small-map');
    await expect(map.locator('svg').first()).toBeVisible();
    await expect(frameOf('fleet').locator('[data-cluster]').first()).toBeVisible();
    await saveScreenshot(host, `panels ${state} ${width}`);
  }
};

test('panels fit their frames while all is healthy', async () => {
  await expect(frameOf('fleet').getByTestId('sentence')).toContainText('are healthy');
  await expect(frameOf('services').getByTestId('sentence')).toHaveText('No service has problems.');
  await checkSizes('healthy');
  await expect(frameOf('chart').getByTestId('sentence')).toHaveText('<b>Suspicion</b>');
  await expect(frameOf('chart').getByRole('img').first()).toContainText('%');
  await expect(
    frameOf('services')
      .getByRole('group', { name: /map|calls/i })
      .last(),
  ).toBeVisible();
});

test('during a partition', async () => {
  isMeshFailing = true;
  fleet.groups[0]?.raft.isolate(`${CLUSTER}-member-002`);
  await expect(frameOf('topology').locator('[data-quorum=lost]')).toBeAttached();
  await checkSizes('partition');
});

test('during a zone outage', async () => {
  fleet.groups[0]?.raft.isolate(null);
  await expect(frameOf('cluster').getByTestId('sentence')).toContainText('is healthy');
  await fleet.kill(({ zone }) => zone === 'us-east-1b');
  await expect(frameOf('fleet').getByTestId('sentence')).toContainText('us-east-1b');
  await expect(frameOf('fleet').getByTitle('us-east-1b: 1 down')).toHaveCount(5);
  await checkSizes('zone');
});

test('as web components, panels take the height of their pictures', async ({ page }) => {
  const elements = ['topology', 'services', 'chart'].map(async (panel) => {
    const address = product.url + (await createSnippet(product.url, panel, OPTIONS[panel]));
    const look = { theme: 'dark', lang: 'zh', refresh: '5s', title: 'Lag' } as const;
    return embedSnippet('element', address, look, { width: '', height: '', title: panel });
  });
  site.put(
    '/elements',
    `<!doctype html><body style="display: grid; grid-template-columns: 1fr 1fr">${(await Promise.all(elements)).join('')}`,
  );
  await page.goto(`${site.crossSite}/elements`);
  const frame = (panel: string): FrameLocator => page.frameLocator(`iframe[title=${panel}]`);
  await expect(frame('topology').getByTestId('map')).toBeInViewport({ ratio: 0.99 });
  await expect(frame('services').getByRole('group').getByRole('group')).toBeInViewport({ ratio: 0.99 });
  await expect(frame('chart').getByTestId('sentence')).toHaveText('Lag');
  await saveScreenshot(page, 'web components');
});

test('the dialog previews any size', async ({ page }) => {
  await openPage(page, `${product.url}/topology`);
  await page.getByRole('button', { name: 'Embed' }).click();
  await unfold(page, 'Range, look and size');
  await page.getByLabel('Width').fill('3840');
  await page.getByLabel('Height').fill('tall');
  await expect(page.getByText('Enter 120 to 7,680 px.')).toBeVisible();
  await page.getByLabel('Height').fill('2160');
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  await expect(page.getByTestId('snippet')).toContainText(/embed\/fleet.*width="3840" height="2160"/s);
  await expect(page.getByTestId('panel').locator('[data-cluster]').last()).toBeInViewport({ ratio: 1 });
  await saveScreenshot(page, 'embed dialog');
});

test('a status page is found by search, published, and updated from an incident', async ({ page }) => {
  const title = 'Acme <i>&amp;</i> Co';
  const text = '<script>document.title = "x"</script> ]]> We are on it.';
  const press = (name: string): Promise<void> => page.getByRole('button', { name, exact: true }).click();
  const send = async (button: string, fields: Readonly<Record<string, string>>): Promise<void> => {
    for (const [label, value] of Object.entries(fields))
      await page.getByRole('dialog').getByLabel(label).fill(value);
    await saveScreenshot(page, `status form ${Object.keys(fields).length}`);
    await press(button);
    await expect(page.getByRole('dialog')).toHaveCount(0);
  };
  await openPage(page, `${product.url}/incidents`);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('status page');
  await page.getByRole('option', { name: 'Status pages' }).click();
  await press('New status page');
  await page.getByLabel('Add a cluster or check').selectOption(CLUSTER);
  await send('Save', { Title: title, Address: 'acme', 'Public name': 'Billing' });
  await press('Plan maintenance');
  await send('Publish', { Title: 'Database upgrade', Message: 'Expect short pauses.' });
  await expect(page.getByText('Expect short pauses.')).toBeVisible();
  await saveScreenshot(page, 'status pages');
  const { incidents } = await product.get<{ incidents: { id: string }[] }>(
    `/api/incidents?cluster=${CLUSTER}`,
  );
  await openPage(page, `${product.url}/incidents/${incidents[0]?.id}`);
  await press('Public update');
  await send('Publish', { Title: 'Slow invoices', Message: text });

  await reader.clock.install();
  await reader.goto(`${product.url}/status/acme`);
  await expect(reader).toHaveTitle(title);
  await expect(reader.getByRole('article')).toContainText([text, 'Database upgrade']);
  await expect(reader.getByRole('listitem')).toContainText('Billing Operational');
  expect(await seriousFaultsOf(reader)).toEqual([]);
  await press('Public update');
  await page.getByLabel('Stage').selectOption('identified');
  await send('Publish', { Message: 'A data center has failed.' });
  await reader.clock.runFor(30_000);
  await expect(reader.getByRole('article').first()).toContainText('A data center has failed.');
  await reader.setViewportSize({ width: 360, height: 900 });
  expect(await layoutFaultsOf(reader)).toEqual([]);
  await saveScreenshot(reader, 'status page');
  const feed = await reader.evaluate(async () => {
    const xml = await (await fetch(document.links[0]?.href ?? '')).text();
    const parsed = new DOMParser().parseFromString(xml, 'application/xml');
    return [...parsed.querySelectorAll('parsererror, feed > title, content')].map(
      (each) => each.textContent.split('\n')[0],
    );
  });
  expect(feed).toEqual([title, 'A data center has failed.', text, 'Expect short pauses.']);
});

test('without Quorate, panels and the status page say so and lose their colors', async () => {
  await product.stop();
  for (const panel of PANELS)
    await expect(frameOf(panel).getByTestId('sentence').first()).toContainText('Can’t reach Quorate.');
  await expect(frameOf('fleet').getByRole('list')).toHaveCSS('filter', 'grayscale(1)');
  await checkSizes('unreachable');
  await reader.clock.runFor(30_000);
  await expect(reader.getByRole('alert')).toContainText('can’t be loaded');
  await expect(reader.getByText('An incident is ongoing.')).toBeHidden();
});
