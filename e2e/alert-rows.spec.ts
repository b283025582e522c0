import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';

let running: AsyncDisposableStack;
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
test.beforeEach(() => {
  running = new AsyncDisposableStack();
});
test.afterEach(() => running.disposeAsync());

test('a row says who was told of its alert, and why the others weren’t', async ({ page }) => {
  let isBroken = true;
  const hook = await start(
    serve(({ url }, response) => response.writeHead(isBroken && url === '/pager' ? 503 : 200).end()),
  );
  const product = await start(startProduct());
  const addRule = (name: string, team: string, annotations = {}) =>
    product.change('POST /api/rules', {
      group: 'own',
      name,
      expr: 'vector(5) > 2',
      labels: { team },
      annotations,
    });
  const said = (name: string) => page.locator('[data-row]', { hasText: name }).getByTestId('delivery');
  await addRule('Unrouted', 'none');
  await openPage(page, `${product.url}/alerts`);
  await expect(said('Unrouted')).toHaveText('Not sent: no receiver is set up.');

  for (const [name, teams, groupWaitMs] of [
    ['chat', 'web|db', 0],
    ['pager', 'db', 0],
    ['digest', 'batch', 600_000],
  ] as const)
    await product.change('POST /api/receivers', {
      name,
      url: `http://${hook.address}/${name}`,
      matchers: [`team=~"${teams}"`],
      groupWaitMs,
    });
  const otherDay = new Date(Date.now() + 3 * 86_400_000).toUTCString().slice(0, 3);
  await addRule('Office', 'web', { quorate_hours: `${otherDay} 09:00-17:00 UTC` });
  await addRule('Nightly', 'batch');
  await addRule('Database', 'db');
  await expect(said('Unrouted')).toHaveText('Not sent: no receiver matches its labels.');
  await expect(said('Office')).toContainText(`chat · Withheld: its rule notifies only during ${otherDay}`);
  await expect(said('Nightly')).toHaveText(/^digest · It is sent at .* its group\.$/);
  await expect(said('Database').locator('p')).toHaveText([/^pager · Sending fails.*503/, /^chat · Sent at/]);
  const failing = page.getByText('Messages about 1 alert don’t reach a receiver.');
  await expect(failing).toBeVisible();

  await page.setViewportSize({ width: 390, height: 844 });
  await expect(page.locator('[data-row]').first()).toBeInViewport({ ratio: 1 });
  await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
  expect(await faultsOf(page)).toEqual([]);
  isBroken = false;
  await expect(failing).toBeHidden();
});

test('an alert that is inhibited or left to Alertmanager says so', async ({ page }) => {
  const manager = await start(serve((_, response) => response.end()));
  const config = {
    alerting: { alertmanagers: [{ static_configs: [{ targets: [manager.address] }] }] },
  };
  const product = await start(startProduct({ config: JSON.stringify(config) }));
  await product.change('POST /api/rules', {
    group: 'own',
    name: 'Queue',
    expr: 'vector(5) > 2',
    labels: { severity: 'warning' },
    annotations: { quorate_critical_threshold: '4' },
  });
  for (const [severity, text] of [
    ['critical', 'Left to Alertmanager'],
    ['warning', 'Withheld while Queue fires.'],
  ] as const) {
    await openPage(page, `${product.url}/alerts?q=Queue severity="${severity}"`);
    await expect(page.getByTestId('delivery')).toContainText(text);
  }
});

test('warning and critical share a row and a lane, under the name of their host', async ({ page }) => {
  let load = 9;
  const hosts = await Promise.all(
    ['db-1', 'db-2'].map((name, i) =>
      start(
        serve((_, response) =>
          response
            .setHeader('content-type', 'text/plain')
            .end(`node_uname_info{nodename="${name}"} 1\nnode_load1 ${i === 0 ? load : 0}\n`),
        ),
      ),
    ),
  );
  const site = await start(serve((_, response) => response.end()));
  const job = {
    job_name: 'hosts',
    scrape_interval: '1s',
    static_configs: [{ targets: hosts.map(({ address }) => address) }],
  };
  const product = await start(startProduct({ config: JSON.stringify({ scrape_configs: [job] }) }));
  await product.change('POST /api/targets', { kind: 'tcp', name: 'shop', address: site.address });
  await product.change('POST /api/rules', {
    group: 'own',
    name: 'Load',
    expr: 'node_load1 > 4',
    labels: { severity: 'warning' },
    annotations: { quorate_critical_threshold: '8' },
  });
  await openPage(page, `${product.url}/alerts?q=Load`);
  const rows = page.locator('[data-row]');
  await expect(rows).toHaveText([/^criticalLoad on db-1: 9, above 8\. warning since/]);
  await expect(page.locator('[data-lane]', { hasText: 'Load' })).toHaveText(['Loaddb-1']);
  await rows.getByRole('button').click();
  await page.getByRole('button', { name: 'warning', exact: true }).click();
  await expect(page.getByTestId('alert-detail')).toContainText('Nobody is notified while Load fires');
  load = 5;
  await expect(rows).toHaveText([/^warningLoad on db-1: 5, above 4\./]);
  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toContainText('1 check and 2 hosts');
});
