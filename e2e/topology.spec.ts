import type { NodeDto } from '#lib/status/schema.ts';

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

test('all clusters stand in their zones, and members keep their places when the leader changes', async ({
  page,
  sample,
}) => {
  await openPage(page, `${sample.url}/topology`);
  const members = page.locator('[data-member]');
  await expect(page.locator('[data-link="follows"]')).toHaveCount(6);
  await expect(members).toHaveCount(10);
  const leftEdges = () =>
    members.evaluateAll((all) =>
      all.map((each) => [each.dataset.member, each.getBoundingClientRect().x] as const),
    );
  const before = await leftEdges();
  for (const [node, x] of before) {
    const { labels } = await sample.get<NodeDto>(`/api/nodes/${node}`);
    const zone = await page.locator(`[data-place="${labels.zone}"]`).boundingBox();
    expect(zone !== null && x > zone.x && x < zone.x + zone.width, `${node} is in its zone`).toBe(true);
  }

  const old = (await sample.kv()).leader?.node ?? '';
  await sample.fault({ kind: 'kill', node: old });
  await expect(page.locator(`[data-member="${old}"]`)).toContainText('down for');
  await expect(page.locator('[data-link="follows"]')).toHaveCount(5);
  await expect.poll(leftEdges).toEqual(before);
  await expect(members.last()).toBeInViewport();

  await page.locator('[data-member="px-1"]').click();
  await expect(page.getByTestId('stop-answer')).toContainText('px would keep working');
  await page.getByRole('button', { name: 'Zone a' }).click();
  await expect(page.getByTestId('stop-answer').getByRole('listitem')).toHaveCount(3);
  expect(await faultsOf(page)).toEqual([]);
});
