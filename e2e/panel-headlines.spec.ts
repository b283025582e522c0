import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import { shopMetrics } from '#lib/infrastructure/testdata/istio.ts';
import type { DemoDto } from '#lib/status/demo-schema.ts';

import { createSnippet } from './frames.ts';
import { openPage } from './open-page.ts';
import { startSample } from './sample.ts';
import type { Sample } from './sample.ts';
import { saveScreenshot } from './screenshot.ts';

/** Each panel says first what its page says first, whatever is broken. */

const PAGES = [
  ['overview', '', '/'],
  ['fleet', '', '/topology'],
  ['cluster', 'cluster=kv', '/topology?cluster=kv'],
  ['topology', 'cluster=kv', '/topology?cluster=kv'],
  ['leader', 'cluster=kv', '/clusters/kv?tab=history'],
  ['alerts', '', '/alerts'],
  ['timeline', '', '/alerts'],
  ['suspicion', '', '/nodes'],
  ['suspicion', 'node=kv-2', '/nodes/kv-2'],
  ['services', '', '/topology?view=services'],
] as const;

const running = new AsyncDisposableStack();
let sample: Sample;
let isMeshFailing = false;

test.describe.configure({ mode: 'serial' });
test.beforeAll(async () => {
  let [calls, failed] = [0, 0];
  const mesh = await serveMetrics(() =>
    shopMetrics({
      'frontend>checkout': [(calls += 20), 0],
      'checkout>payments': [calls, (failed += isMeshFailing ? 20 : 0)],
    }),
  );
  running.defer(mesh.stop);
  const job = { job_name: 'mesh', scrape_interval: '1s', static_configs: [{ targets: [mesh.address] }] };
  sample = await startSample({
    config: JSON.stringify({ scrape_configs: [job], embed: { allow_unsigned: true } }),
  });
  running.defer(async () => void (await sample.stop()));
});
test.afterAll(() => running.disposeAsync());
test.beforeEach(async () => {
  await sample.healAll();
  await sample.healthy();
});

/** @param says what the Overview must say of the fault */
const compare = async (page: Page, says: RegExp): Promise<void> => {
  await openPage(page, sample.url);
  await expect(page.getByTestId('verdict').locator('..')).toContainText(says);
  const embed = await page.context().newPage();
  await embed.setViewportSize({ width: 900, height: 420 });
  for (const [panel, options, path] of PAGES) {
    if (page.url() !== sample.url + path) await openPage(page, sample.url + path);
    await embed.goto(`${sample.url}/embed/${panel}?${options}&refresh=5s`);
    // Both are live, so they are compared once they have caught up with each other.
    await expect(async () => {
      const headline = await page.getByTestId('verdict').innerText();
      const said = await embed.locator('.panel-sentence').innerText();
      // While all is well, this panel begins like its tab.
      if (panel === 'leader' && headline === 'kv is healthy.')
        expect(await page.getByTestId('leadership').innerText()).toContain(said);
      else expect(said).toBe(headline);
    }, `${panel} and ${path}`).toPass({ timeout: 60_000 });
    await saveScreenshot(embed, `${test.info().title} ${panel} ${options}`);
  }
  await embed.close();
};

const members = async () => (await sample.get<DemoDto>('/api/demo')).groups.flatMap((group) => group.members);

test('a dead leader, whose successor counts as a change', async ({ page }) => {
  const path = await createSnippet(sample.url, 'leader', 'cluster=kv&range=1h');
  await page.goto(sample.url + path);
  const changes = page.locator('.panel-value', { hasText: 'Leader changes' }).locator('dd');
  const before = Number(await changes.innerText());
  await sample.fault({ kind: 'kill', node: (await sample.kv()).leader?.node ?? '' });
  await expect.poll(async () => Number(await changes.innerText())).toBeGreaterThan(before);
  await compare(page, /has been down since/);
});

test('a partition', async ({ page }) => {
  await sample.fault({ kind: 'partition', node: 'kv-2' });
  await compare(page, /kv-2 (?:can’t reach|hasn’t been able to talk to)/);
});

test('a zone', async ({ page }) => {
  const { services } = await sample.get<DemoDto>('/api/demo');
  const all = [...(await members()), ...services];
  for (const { node, zone } of all) if (zone === all[0]?.zone) await sample.fault({ kind: 'kill', node });
  await compare(page, /^Zone \S+ is down/);
});

test('stalled disks', async ({ page }) => {
  for (const { node } of (await sample.kv()).members) await sample.fault({ kind: 'disk-stall', node });
  await compare(page, /^kv can’t accept writes/);
});

test('a failing service', async ({ page }) => {
  isMeshFailing = true;
  await compare(page, /^[^.]*payments/);
});
