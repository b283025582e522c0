import { expect, test } from '@playwright/test';
import type { Page, Route } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import type { EtcdCluster } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import en from '#lib/messages/en.json' with { type: 'json' };
import { LANGS } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { createTranslator } from '#lib/messages/translator.ts';
import zh from '#lib/messages/zh.json' with { type: 'json' };
import { QUORUM_RULES } from '#lib/model/clusters/node.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf, linesOf } from './layout.ts';
import { leaveWorkerOut, openPage } from './open-page.ts';
import { pushFleet } from './pushed-fleet.ts';
import type { PushedFleet } from './pushed-fleet.ts';

test.skip(
  noEtcd !== null || isMissing('prometheus-node-exporter'),
  'apt-get install etcd-server prometheus-node-exporter',
);

/** All names have 40 characters. */
const ORDERS = 'production-eu-central-orders-etcd-shared';
const WORKERS = 'production-eu-central-batch-workers-pool';
const HOSTS = 'production-eu-central-bare-metal-servers';
const member = (number: number): string => `production-eu-central-etcd-${number}.example.org`;
const WORKER = 'production-eu-central-batch-worker';

const MAX_LINES = new Map([
  [1440, 2],
  [1024, 2],
  [390, 3],
]);
/** A folder for screenshots, to look at. */
const SHOTS = process.env.QUORATE_SCREENSHOTS;

let etcd: EtcdCluster;
let exporters: Served[];
let product: Product;
let fleet: PushedFleet;

const untilVerdict = (cluster: string, code: string): Promise<unknown> =>
  eventually(`${cluster}: ${code}`, async () =>
    (await product.get<ClustersDto>('/api/clusters')).clusters.some(
      ({ name, verdict }) => name === cluster && verdict.sentence.code === code,
    ),
  );

test.beforeAll(async () => {
  [etcd, ...exporters] = await Promise.all([
    startEtcd({ tls: true, names: [1, 2, 3].map(member) }),
    startNodeExporter(),
    startNodeExporter(),
  ]);
  const { ca, cert, key } = etcd.certificates ?? {};
  product = await startProduct({
    config: JSON.stringify({
      clusters: [
        {
          name: ORDERS,
          system: 'etcd',
          scheme: 'https',
          seeds: [etcd.members[0]?.address],
          tls_config: { ca_file: ca, cert_file: cert, key_file: key },
        },
      ],
      scrape_configs: [
        {
          job_name: HOSTS,
          scrape_interval: '5s',
          static_configs: [{ targets: exporters.map(({ address }) => address) }],
        },
      ],
      heartbeats: [{ name: WORKERS, push: { interval: '2s' } }],
      detection: { max_silence: '10s' },
    }),
  });
  fleet = pushFleet(product, {
    nodes: 1000,
    perRack: 25,
    racksPerZone: 10,
    intervalMs: 2000,
    prefix: WORKER,
  });
  await untilVerdict(ORDERS, 'verdict.healthy');
  await untilVerdict(WORKERS, 'verdict.nodes-up');
});
test.afterAll(async () => {
  await fleet.stop();
  await Promise.all([product, etcd, ...exporters].map((each) => each.stop()));
});

const open = async (page: Page, path: string, lang: Lang): Promise<void> => {
  await page.context().addCookies([{ name: 'lang', value: lang, url: product.url }]);
  await openPage(page, product.url + path);
  await expect(page.getByTestId('snapshot-age')).toBeAttached();
};

/** Checks the open page at each width. Axe is slow, so it sees English on a desktop and Chinese on a phone. */
const checkPage = async (page: Page, name: string, lang: Lang): Promise<void> => {
  for (const [width, maxLines] of MAX_LINES) {
    const what = `${name}-${lang}-${width}`;
    await page.setViewportSize({ width, height: 900 });
    await expect(page.locator('.skeleton'), what).toHaveCount(0);
    // Charts follow a new width one frame later.
    await page.evaluate(
      () => new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve))),
    );
    await expect.poll(() => layoutFaultsOf(page), what).toEqual([]);
    expect.soft(await linesOf(page.getByRole('heading', { level: 1 })), what).toBeLessThanOrEqual(maxLines);
    if (width === (lang === 'en' ? 1440 : 390)) expect.soft(await faultsOf(page), what).toEqual([]);
    if (SHOTS !== undefined) await page.screenshot({ path: `${SHOTS}/${what}.png` });
  }
  await page.setViewportSize({ width: 1440, height: 900 });
};

/** The verdicts that are their own headline. */
const SHORT_VERDICTS =
  /^verdict\.(nodes-(?!both)|electing|slow|no-primary|none-serving|monitor-slow|dependency-(stopped|lost))/;

/** Every sentence that can head a page about a cluster, a node, a service or an incident. */
const allHeadlines = (lang: Lang): string[] => {
  const known = {
    name: ORDERS,
    node: member(1),
    silentMs: 754_000,
    leftMs: 12_000,
    place: `rack ${HOSTS}`,
    count: 1000,
    nodes: 1000,
    up: 999,
    down: 999,
    suspect: 999,
  };
  const translate = createTranslator(lang, { en, zh }[lang]);
  const texts = Object.keys(en)
    .filter((code) => /^(headline|ui\.node)\./.test(code) || SHORT_VERDICTS.test(code))
    .flatMap((code) =>
      [...QUORUM_RULES, 'servers', 'all'].map((choice) =>
        translate({ code, params: { ...known, rule: choice, lack: choice, writes: choice } }),
      ),
    );
  return [...new Set(texts)];
};

test('the checks find text that overlaps, names that are cut alike and sideways scroll', async ({ page }) => {
  const cut = (name: string): string =>
    `<p style="width:60px;overflow:hidden;white-space:nowrap">${name}</p>`;
  await page.setContent(
    `<p style="width:2000px">one<b style="margin:-20px">two</b></p>${cut(ORDERS)}${cut(HOSTS)}`,
  );
  expect((await layoutFaultsOf(page)).join()).toMatch(
    /"one" overlaps "two".*both read "prod.*scrolls sideways/,
  );
});

test('the headline of every kind of fault takes at most two lines, and three on a phone', async ({
  page,
}) => {
  for (const lang of LANGS) {
    await open(page, '/', lang);
    const texts = allHeadlines(lang);
    expect(texts.length).toBeGreaterThan(40);
    for (const [width, maxLines] of MAX_LINES) {
      await page.setViewportSize({ width, height: 900 });
      const tooLong = await page.getByTestId('verdict').evaluate(
        (headline, { texts, maxLines }) => {
          const own = [...headline.childNodes];
          const maxHeight = maxLines * Number.parseFloat(getComputedStyle(headline).lineHeight);
          const found = texts.filter((text) => {
            headline.replaceChildren(text);
            return headline.clientHeight > maxHeight;
          });
          headline.replaceChildren(...own);
          return found;
        },
        { texts, maxLines },
      );
      expect.soft(tooLong, `${lang}, ${width} px`).toEqual([]);
    }
  }
});

test('while a rack and then etcd fail, the worst cluster moves up and every page stays readable', async ({
  page,
}) => {
  test.slow(); // it checks 12 pages of a thousand nodes, each at three widths
  const headline = page.getByTestId('verdict');
  const firstRow = page.locator('tr[data-cluster]').first();
  await open(page, '/', 'en');
  await expect(firstRow).toContainText(ORDERS);
  fleet.silence(fleet.rack(13));
  await expect(headline).toHaveText('Rack r13 is offline.');
  await expect(firstRow).toContainText(WORKERS);
  await checkPage(page, 'rack', 'en');

  etcd.kill(member(3));
  await expect(headline).toContainText(`${ORDERS} can’t tolerate another failure.`);
  await expect(firstRow).toContainText(ORDERS);
  await expect(page.getByTestId('lede')).toContainText(/has been down since .* Next /);
  for (const part of ['worst-topology', 'change-lanes'])
    await expect.soft(page.getByTestId(part)).toBeInViewport({ ratio: 1 });
  // `node-page.spec.ts` has the pages of a cluster and a node in both languages.
  for (const [name, lang, path] of [
    ['overview', 'en', '/'],
    ['overview', 'zh', '/'],
    ['nodes', 'en', '/nodes'],
    ['topology', 'en', `/topology?cluster=${ORDERS}`],
    ['cluster', 'en', `/clusters/${ORDERS}`],
    ['node', 'en', `/nodes/${member(3)}`],
    ['host', 'en', `/nodes/${encodeURIComponent(exporters[0]?.address ?? '')}`],
    ['alerts', 'en', '/alerts'],
    ['alerts', 'zh', '/alerts'],
  ] as const) {
    await open(page, path, lang);
    await checkPage(page, name, lang);
  }

  etcd.kill(member(2));
  await open(page, '/', 'en');
  await expect(headline).toContainText(`${ORDERS} has lost quorum.`);
  await checkPage(page, 'lost', 'en');
  await page
    .getByTestId('lede')
    .getByRole('link', { name: /^Incident/ })
    .first()
    .click();
  await expect(page.getByTestId('lasting')).toBeVisible();
  await expect(headline).toContainText(`${ORDERS} has lost quorum.`);
  await checkPage(page, 'incident', 'en');
});

/** Opens a page, and passes the scripts that it asks for later to `handle`. */
const openThenIntercept = async (page: Page, handle: (route: Route) => Promise<void>): Promise<void> => {
  let isOpen = false;
  // Interception starts first: a running page may send a request before it takes effect.
  await page.route('**/chunks/*.js', (route) => (isOpen ? handle(route) : route.continue()));
  await open(page, '/incidents', 'en');
  await expect(page.getByTestId('verdict')).toBeVisible();
  isOpen = true;
};

test('a dialog that can’t be loaded says so, and leaves the page', async ({ page }) => {
  await openThenIntercept(page, (route) => route.abort());
  // A toast disappears after four seconds, so the page records its text.
  await page.evaluate(() =>
    new MutationObserver(() => {
      const toast = document.querySelector('[data-sonner-toast]');
      if (toast !== null) document.body.dataset.toast = toast.textContent;
    }).observe(document.body, { childList: true, subtree: true }),
  );
  await page.keyboard.press('t');
  await expect(page.locator('body')).toHaveAttribute('data-toast', /Failed to load/);
  await expect(page.getByTestId('verdict')).toBeVisible();
});

test('keys typed while the palette loads reach it', async ({ page }) => {
  const typed = Promise.withResolvers<void>();
  await openThenIntercept(page, (route) => typed.promise.then(() => route.continue()));
  await page.keyboard.press('Control+k');
  await page.keyboard.type('etcd');
  typed.resolve();
  const field = page.getByRole('dialog').getByRole('combobox');
  await expect(field).toBeFocused();
  await page.keyboard.type('-2');
  await expect(field).toHaveValue('etcd-2');
});

test('a page that waits for its first live data says so, and warns only if none arrives', async ({
  page,
}) => {
  await leaveWorkerOut(page);
  await page.route('**/api/stream?*', () => undefined);
  const start = Date.now();
  await page.clock.setFixedTime(start);
  await openPage(page, product.url);
  await page.clock.setFixedTime(start + 10_000);
  await page.clock.runFor(1000);
  await expect(page.getByText('Connecting…')).toBeVisible();
  await expect(page.getByTestId('connection-lost')).toHaveCount(0);
  await page.clock.setFixedTime(start + 20_000);
  await expect(page.getByTestId('connection-lost')).toBeVisible();
  await expect(page.getByText('Connecting…')).toHaveCount(0);
});
