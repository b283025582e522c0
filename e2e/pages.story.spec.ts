import { seriousFaultsOf } from './accessibility.ts';
import { openPage, untilAlive } from './open-page.ts';
import { expect, test } from './sample.ts';

test('theme and language survive a reload, and keyboard shortcuts open every page', async ({
  page,
  sample,
}) => {
  await openPage(page, sample.url);
  await page.getByRole('button', { name: 'Preferences' }).click();
  expect(await seriousFaultsOf(page)).toEqual([]);
  await page.getByRole('button', { name: 'Theme' }).click();
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.reload();
  await untilAlive(page);
  await expect(page.locator('html')).toHaveAttribute('data-theme', 'dark');
  await page.getByRole('button', { name: 'Preferences' }).click();
  await page.getByRole('button', { name: /Language/ }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'zh-CN');
  await expect(page.getByTestId('verdict')).toContainText('集群');
  await page.keyboard.press('Escape');
  for (const [key, path] of [
    ['t', '/topology'],
    ['n', '/nodes'],
    ['c', '/clusters'],
    ['a', '/alerts'],
    ['i', '/incidents'],
    ['k', '/risks'],
    ['e', '/explore'],
    ['r', '/traces'],
    ['d', '/dashboards'],
    ['l', '/rules'],
    ['s', '/settings/targets'],
    ['h', '/help'],
    ['o', '/'],
  ] as const) {
    await page.keyboard.press('g');
    await page.keyboard.press(key);
    await expect(page).toHaveURL(sample.url + path);
  }
});

test('by keyboard, anything is found and opened, a view is saved, and the page fills a wall screen', async ({
  page,
  sample,
}) => {
  await openPage(page, `${sample.url}/nodes?state=up`);
  const palette = page.getByRole('dialog', { name: 'Search and commands' });
  await page.keyboard.press('Control+k');
  await page.keyboard.type('s');
  await palette.getByRole('group', { name: 'Clusters' }).waitFor();
  // The server's hits for the whole word never come, and those for its first letter must not be opened.
  await page.route(/\/api\/search\?.*q=sa/, () => {});
  await page.keyboard.type('ave');
  await expect(palette.getByRole('option', { name: 'Save this view' })).toHaveAttribute(
    'aria-selected',
    'true',
  );
  await page.keyboard.press('Enter');
  await page.getByLabel('Name').fill('Nodes that are up');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toHaveCount(0);

  await page.keyboard.press('Control+k');
  await page.keyboard.type('kv-2');
  await expect(palette.getByRole('option', { name: 'kv-2' }).first()).toHaveAttribute(
    'aria-selected',
    'true',
  );
  expect(await seriousFaultsOf(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(`${sample.url}/nodes/kv-2`);

  await page.keyboard.press('Control+k');
  await palette.getByRole('option', { name: 'Nodes that are up' }).click();
  await expect(page).toHaveURL(`${sample.url}/nodes?state=up`);

  await page.keyboard.press('Control+k');
  await page.keyboard.type('wall');
  await palette.getByRole('option', { name: /Wall mode/ }).waitFor();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('navigation', { name: 'Pages' })).toBeHidden();
  await expect(page.getByTestId('snapshot-age')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('navigation', { name: 'Pages' })).toBeVisible();
});

test('a list has the tabs of its section, and an item only marks its entry', async ({ page, sample }) => {
  await openPage(page, `${sample.url}/nodes`);
  const entries = page.getByRole('navigation', { name: 'Pages' });
  const tabs = page.getByRole('navigation', { name: 'Clusters' });
  await expect(entries.getByRole('link')).toHaveCount(9);
  await expect(tabs.getByRole('link')).toHaveText(['Clusters', 'Nodes']);
  await expect(tabs.locator('[aria-current]')).toHaveText('Nodes');
  await openPage(page, `${sample.url}/nodes/kv-1`);
  await expect(entries.locator('[aria-current]')).toHaveText('Clusters');
  await expect(tabs).toHaveCount(0);
});

test('on a phone, the bottom bar has four pages and a menu with the rest', async ({ page, sample }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openPage(page, sample.url);
  const bar = page.getByRole('navigation', { name: 'Pages' });
  await expect(bar.getByRole('link')).toHaveCount(4);
  await bar.getByRole('button', { name: 'More' }).click();
  const more = page.getByRole('dialog', { name: 'More' });
  await expect(more.getByRole('link')).toHaveText(['Rules', 'Explore', 'Share', 'Help', 'Settings']);
  expect(await seriousFaultsOf(page)).toEqual([]);
  await more.getByRole('link', { name: 'Rules' }).click();
  await expect(page).toHaveURL(`${sample.url}/rules`);
  await expect(more).toBeHidden();
  await expect(bar.getByRole('button', { name: 'More' })).toHaveAttribute('aria-current', 'true');
});

test('no page or route handler is prerendered at build time: two requests differ', async ({
  page,
  sample,
}) => {
  const instants = new Set<string>();
  for (const path of [
    '/api/status',
    '/api/clusters',
    '/api/nodes',
    '/api/clusters/kv',
    '/api/nodes/kv-1',
    '/api/heartbeat-targets',
  ])
    for (let read = 0; read < 2; read += 1) {
      instants.add(`${path} ${(await sample.get<{ at: string }>(path)).at}`);
      await page.waitForTimeout(20);
    }
  expect(instants.size).toBe(12);
  const html = async (path: string) => (await fetch(sample.url + path)).text();
  for (const path of ['/', '/topology', '/nodes', '/settings/targets', '/nodes/kv-1']) {
    const first = await html(path);
    await page.waitForTimeout(50);
    expect(first, path).toContain('"at\\":\\"2');
    expect(await html(path), path).not.toBe(first);
  }
});

test('an unknown node is reported as missing, and the rest of the page stays', async ({ page, sample }) => {
  expect((await openPage(page, `${sample.url}/nodes/nobody`))?.status()).toBe(404);
  await expect(page.getByRole('main').getByRole('alert')).toContainText('No node named nobody found.');
  await expect(page.getByTestId('snapshot-age')).toBeVisible();
});
