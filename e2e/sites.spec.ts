import { execSync } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';
import { summaryOf } from '#lib/sites/testdata/summaries.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { pushFleet } from './pushed-fleet.ts';

const WORKERS = 'heartbeats: [{ name: workers, push: { interval: 1s } }]\n';
const nameOf = (i: number): string => `production-europe-west-frankfurt-shop-${10 + i}`;

const expectSound = async (page: Page, within = 'body'): Promise<void> => {
  for (const width of [390, 820, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(() => layoutFaultsOf(page, within)).toEqual([]);
  }
  expect(await seriousFaultsOf(page)).toEqual([]);
};

/** Twenty sites, of which the last has an outage. @returns a function that stops their reports */
const simulate = async (hub: Product): Promise<() => void> => {
  const added = await Promise.all(
    Array.from({ length: 20 }, (_, i) =>
      hub.change<{ token: string }>('POST /api/sites', { name: nameOf(i) }),
    ),
  );
  const timer = setInterval(() => {
    for (const [i, { token }] of added.entries()) {
      const summary = summaryOf(
        i === 19 ? { down: 60, prefix: '<b>orders-and-payments-primary-etcd-eu' } : {},
      );
      fetch(`${hub.url}/api/site-reports`, {
        method: 'POST',
        headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
        body: JSON.stringify({ instance: 'a', sequence: Date.now(), digest: 'a', summary }),
      }).catch(() => undefined);
    }
  }, 1000).unref();
  return () => clearInterval(timer);
};

test('a site that is set up as the hub says appears on its Overview, among others, and is unknown once it stops', async ({
  page,
}) => {
  const [hub, site] = await Promise.all([startProduct({ config: '' }), startProduct({ config: WORKERS })]);
  const fleet = pushFleet(site, { nodes: 3, perRack: 3, racksPerZone: 1 });
  const [verdict, dialog, rows] = [
    page.getByTestId('verdict'),
    page.getByRole('dialog'),
    page.locator('[data-site]'),
  ];
  try {
    await openPage(page, `${hub.url}/settings/instances`);
    await page.getByLabel('Name of the site').fill('oslo');
    await page.getByRole('button', { name: 'Add site' }).click();
    execSync(await dialog.getByText('umask').innerText(), { cwd: site.dataDir });
    const block = await dialog.getByText('credentials_file').innerText();
    await expectSound(page, '[role=dialog]');
    await openPage(page, hub.url);
    await expect(verdict).toHaveText('oslo: It has never reported.');
    await writeFile(path.join(site.dataDir, 'quorate.yml'), WORKERS + block);
    await expect(verdict).toHaveText('The site is healthy.', { timeout: 60_000 });

    await site.stop();
    const stopReports = await simulate(hub);
    await expect(rows.nth(1)).toContainText(/unknown.*oslo It has stopped reporting/, { timeout: 60_000 });
    await expect(verdict).toHaveText(
      `${nameOf(19)}: <b>orders-and-payments-primary-etcd-eu-0 has lost quorum.`,
    );
    await expect(page.getByTestId('lede')).toHaveText(
      '1 of 21 sites has problems. The state of 1 site is unknown.',
    );
    await expect(page.locator('[data-total=down]')).toContainText('60');
    await expect(page.getByRole('link', { name: '#7' })).toHaveAttribute(
      'href',
      'https://edge.example/incidents/7',
    );
    await expectSound(page);
    await page.getByRole('button', { name: 'Show 6 more' }).click();
    await expect(rows).toHaveCount(21);
    await page.getByLabel('Find a site or cluster').fill('payments');
    await expect(rows).toHaveCount(1);
    await rows.getByRole('button').click();
    await expect(dialog).toContainText('And 10 more.');
    await expectSound(page, '[role=dialog]');

    await openPage(page, `${hub.url}/settings/instances`);
    await expect(rows).toHaveCount(15);
    await expectSound(page);
    await page.getByRole('button', { name: 'Remove oslo' }).click();
    await dialog.getByRole('button', { name: 'Remove' }).click();
    await expect(page.locator('[data-site=oslo]')).toHaveCount(0);

    const own = `heartbeats: [{ name: own, pull: { path: /-/healthy }, static_configs: [{ targets: ["${new URL(hub.url).host}"] }] }]`;
    await writeFile(path.join(hub.dataDir, 'quorate.yml'), own);
    await page.context().addCookies([{ name: 'lang', value: 'zh', url: hub.url }]);
    await openPage(page, hub.url);
    await expect(page.getByTestId('lede')).toContainText('本中心：own 正常。', { timeout: 60_000 });
    await expect(verdict).toContainText('已失去多数派。');
    await expectSound(page);
    stopReports();
  } finally {
    await fleet.stop();
    await Promise.all([hub.stop(), site.stop()]);
  }
});

test('a hub shows the maintenance of a dependency as maintenance, and nobody is alerted', async ({
  page,
}) => {
  const hub = await startProduct({ config: '' });
  const { token } = await hub.change<{ token: string }>('POST /api/sites', { name: 'oslo' });
  const dcs = await startRaft('dcs', ['e0', 'e1', 'e2'], '7');
  const db = await startRaft('db', ['p0', 'p1', 'p2'], '7');
  const site = await startProduct({
    config: `clusters: [${dcs.config}, ${db.config.replace('{', '{ depends_on: [dcs],')}]
hub: { url: "${hub.url}", authorization: { credentials: "${token}" } }`,
  });
  try {
    await expect(() => site.change('POST /api/maintenance', { node: ['e1'] })).toPass();
    await dcs.kill('e1');
    const alerts = async (): Promise<string[]> =>
      (await site.get<AlertsDto>('/api/alerts')).alerts
        .filter(({ labels }) => labels.monitor === undefined)
        .map(({ rule, silencedBy }) => `${rule} ${silencedBy.length > 0 ? 'withheld' : 'due'}`)
        .sort();
    await expect.poll(alerts, { timeout: 60_000 }).toEqual(['NodeDown withheld', 'QuorumAtRisk withheld']);
    await openPage(page, hub.url);
    await expect(page.locator('[data-site]')).toContainText(/^maintenance.*In maintenance: e1/);
    await expectSound(page);
  } finally {
    await Promise.all([site, hub, dcs, db].map((each) => each.stop()));
  }
});
