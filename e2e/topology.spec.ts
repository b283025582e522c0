import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const MAP = '[data-testid="map"]';

test('a partition is drawn as two sides, and the marks agree with the sentence', async ({ page, sample }) => {
  const { leader, members } = await sample.kv();
  const nodes = members.map(({ node }) => node);
  const minority = nodes.filter((node) => node !== leader?.node).slice(0, 2);
  await openPage(page, `${sample.url}/topology?cluster=kv`);
  await expect(page.locator('[data-link="follows"]')).toHaveCount(4);

  for (const node of minority)
    for (const peer of nodes.filter((each) => !minority.includes(each)))
      await sample.fault({ kind: 'partition', node, peer, direction: 'both' });
  await expect(page.locator('[data-quorum="held"]').getByRole('button')).toHaveCount(3);
  await expect(page.locator('[data-quorum="lost"]').getByRole('button', { name: 'cut off' })).toHaveCount(2);
  await expect(page.getByRole('img', { name: '3 of 5 connected, 2 cut off, 3 required' })).toBeVisible();
  await expect
    .poll(async () => (await sample.kv()).verdict.sentence.text)
    .toContain('3 of 5 voters reach the leader');

  for (const lang of ['en', 'zh']) {
    await page.context().addCookies([{ name: 'lang', value: lang, url: sample.url }]);
    await openPage(page, page.url());
    for (const width of [1440, 1024, 390]) {
      await page.setViewportSize({ width, height: 900 });
      await expect.poll(() => layoutFaultsOf(page, MAP)).toEqual([]);
    }
    expect(await faultsOf(page, MAP)).toEqual([]);
  }
  await sample.healAll();
});
