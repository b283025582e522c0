import { instantOf } from '#lib/engine/testdata/outage.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const PAST = `at=${instantOf(15)}`;
const PATHS = [
  '/',
  `/?${PAST}`,
  '/topology',
  '/clusters',
  '/clusters/kv?tab=replication',
  '/topology?cluster=kv&node=kv-1',
  '/topology?cluster=kv&view=matrix',
  '/topology?cluster=kv&view=table',
  `/topology?cluster=orders&view=matrix&${PAST}`,
  '/clusters/kv',
  '/clusters/kv?view=table',
  '/clusters/px',
  '/clusters/services',
  '/nodes',
  '/nodes/kv-1',
  `/nodes/o-1?${PAST}`,
  '/alerts',
  '/alerts?group=time&range=7d',
  `/alerts?${PAST}`,
  '/incidents',
  '/risks',
  `/risks?${PAST}`,
  '/dashboards',
  '/status-pages',
  '/explore?expr=quorate_node_suspicion_phi',
  '/traces',
  '/incidents/1',
  '/rules',
  '/rules/ready-NodeDown',
  '/rules/new?from=ready-QuorumAtRisk',
  '/settings/targets',
  `/settings/targets?${PAST}`,
  '/settings/notifications',
  '/settings/watchdogs',
  `/settings/notifications?${PAST}`,
  '/help',
  '/help/getting-started',
];

for (const [theme, lang, width, half] of [
  ['light', 'en', 1440, 0],
  ['dark', 'zh', 390, 1],
  ['light', 'en', 1440, 1],
  ['dark', 'zh', 390, 0],
] as const)
  test(`${theme}, ${lang}, ${width} px, half ${half + 1} of the pages: none has a serious accessibility fault, an error in the console, or scrolls sideways, down to 360 px`, async ({
    page,
    sample,
  }) => {
    await page.context().addCookies([
      { name: 'theme', value: theme, url: sample.url },
      { name: 'lang', value: lang, url: sample.url },
    ]);
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => {
      if (message.type() === 'error') errors.push(`${message.location().url}: ${message.text()}`);
    });
    const check = async (what: string): Promise<void> => {
      await expect(page.locator('h1'), what).not.toBeEmpty();
      await expect(page.locator('.skeleton'), what).toHaveCount(0);
      expect(await seriousFaultsOf(page), what).toEqual([]);
    };
    for (const path of PATHS.filter((_path, i) => i % 2 === half)) {
      await page.setViewportSize({ width, height: 900 });
      await openPage(page, sample.url + path);
      await check(path);
      for (const narrower of [width, 360]) {
        await page.setViewportSize({ width: narrower, height: 900 });
        await expect
          .poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth), {
            message: `${path} at ${narrower} px`,
          })
          .toBeLessThanOrEqual(0);
      }
    }
    await page.setViewportSize({ width, height: 900 });
    await openPage(page, sample.url);
    for (const [key, what] of [
      ['f', 'fault drawer'],
      ['t', 'time field'],
      ['?', 'help'],
    ] as const) {
      await page.keyboard.press(key);
      await expect(page.getByRole('dialog')).toBeVisible();
      await check(what);
      await page.keyboard.press('Escape');
    }
    expect(errors).toEqual([]);
  });

test('the top bar fits every width and the headline keeps its room, now and in the past', async ({
  page,
  sample,
}) => {
  for (const path of ['/', `/?${PAST}`]) {
    await openPage(page, sample.url + path);
    await expect(page.getByTestId('snapshot-age')).toBeVisible();
    for (const width of [1280, 1100, 900, 721]) {
      await page.setViewportSize({ width, height: 900 });
      const overflow = await page.locator('.strip').evaluate((bar) => bar.scrollWidth - bar.clientWidth);
      expect(overflow, `${path} at ${width} px`).toBe(0);
      const headline = await page.getByTestId('verdict').boundingBox();
      expect(headline?.width, `${path} at ${width} px`).toBeGreaterThan(400);
    }
  }
});

test('the cause of an incident never breaks the name of a node at its hyphen', async ({ page, sample }) => {
  await openPage(page, `${sample.url}/incidents/1`);
  await expect(page.getByTestId('lede')).toContainText('o-1');
  const broken = await page.getByTestId('lede').evaluate((headline) => {
    const texts = document.createTreeWalker(headline, NodeFilter.SHOW_TEXT);
    const name = document.createRange();
    for (let text = texts.nextNode(); text !== null; text = texts.nextNode()) {
      const start = text.textContent?.indexOf('o-1') ?? -1;
      if (start < 0) continue;
      name.setStart(text, start);
      name.setEnd(text, start + 3);
      break;
    }
    return Array.from({ length: 500 }, (_, i) => 200 + i).filter((width) => {
      headline.style.width = `${width}px`;
      return name.getClientRects().length !== 1;
    });
  });
  expect(broken).toEqual([]);
});
