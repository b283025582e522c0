import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import { expect, test } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';
import { shopMetrics } from '#lib/infrastructure/testdata/istio.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { unfold } from './unfold.ts';

/** Each place that offers **Create alert** makes a rule. Then a member joins, and only that one breaks. */

const running = new AsyncDisposableStack();
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));

/** A host with a member, its node exporter and the proxy of a pod. */
const startHost = async (name: string) => {
  const state = { isBroken: false, requests: 0, errors: 0 };
  const member = await start(
    serve((_, response) => void setTimeout(() => response.end(), state.isBroken ? 1200 : 0)),
  );
  const exporter = await start(
    serveMetrics(() => {
      state.errors += state.isBroken ? 5000 : 0;
      return `node_uname_info{nodename="${name}"} 1
node_filesystem_size_bytes{mountpoint="/"} 100
node_filesystem_avail_bytes{mountpoint="/"} ${state.isBroken ? 2 : 60}
node_network_receive_errs_total ${state.errors}
node_load1 ${state.isBroken ? 40 : 1}
`;
    }),
  );
  const proxy = await start(
    serveMetrics(() => shopMetrics({ 'web>cart': [(state.requests += 20), state.errors] })),
  );
  return { name, state, member: member.address, exporter: exporter.address, proxy: proxy.address };
};
type Host = Awaited<ReturnType<typeof startHost>>;

let product: Product;
let receiver: Awaited<ReturnType<typeof startReceiver>>;
let first: Host[];
let later: Host;
/** It is broken all along, but runs no member. */
let foreign: Host;

const configOf = (hosts: readonly Host[]): string => {
  const job = (name: string, targets: string[]) => ({
    job_name: name,
    scrape_interval: '1s',
    static_configs: [{ targets }],
  });
  const checked = (name: string, own: readonly Host[], prefix: string) => ({
    name,
    interval: '2s',
    pull: { path: `/${name}` },
    static_configs: own.map(({ member, name: host }) => ({
      targets: [member],
      labels: { node: `${prefix}-${host}`, host },
    })),
  });
  return JSON.stringify({
    heartbeats: [
      checked('orders', hosts, 'orders'),
      // One check moves to the last host, and each host has one of its own.
      checked('shop', hosts.slice(-1), 'shop'),
      ...hosts.map((host) => checked(`site-${host.name}`, [host], 'www')),
    ],
    scrape_configs: [
      job(
        'hosts',
        hosts.map(({ exporter }) => exporter),
      ),
      job('others', [foreign.exporter]),
      job(
        'mesh',
        hosts.map(({ proxy }) => proxy),
      ),
    ],
    notify: {
      route: { receiver: 'ops', group_by: ['...'], group_wait: '0s' },
      receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
    },
  });
};

test.beforeAll(async () => {
  receiver = await start(startReceiver());
  first = [await startHost('db-1'), await startHost('db-2')];
  [later, foreign] = [await startHost('db-3'), await startHost('mail')];
  foreign.state.isBroken = true;
  product = await start(startProduct({ config: configOf(first) }));
});
test.afterAll(() => running.disposeAsync());

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const choice = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const sentence = (page: Page) => page.getByTestId('rule-sentence');
const chart = (page: Page, name: string) => page.locator(`[data-chart="chart.${name}"]`);

const begin = async (page: Page, address: string, within: Locator, threshold: string): Promise<void> => {
  await openPage(page, product.url + address);
  await within.getByRole('link', { name: 'Create alert' }).first().click();
  await field(page, 'Threshold').fill(threshold);
};
const save = async (page: Page, name: string): Promise<string> => {
  await field(page, 'Rule').fill(name);
  await field(page, 'For').fill('0s');
  await button(page, 'Save').click();
  await expect(page).toHaveURL(/rules\/ui-/);
  return new URL(page.url()).pathname.replace('/rules/', '');
};
const checkPage = async (page: Page, name: string): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 1000 });
    await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
    await saveScreenshot(page, name);
  }
  expect(await faultsOf(page)).toEqual([]);
};

test('a rule from any chart covers what joins later, and nothing else', async ({ page }) => {
  test.slow();
  await begin(page, '/clusters/orders?tab=charts', chart(page, 'host-disk'), '80%');
  await expect(sentence(page)).toHaveText('Fullest disk of orders above 80% for 2 min');
  await save(page, 'ClusterDisk');

  await begin(page, '/clusters/orders?tab=charts', chart(page, 'response-time'), '900 ms');
  await unfold(page, 'More options');
  await expect(choice(page, 'Unit')).toBeVisible();
  await expect(choice(page, 'Unit').getByRole('option', { name: 'ms', exact: true })).toHaveCount(0);
  await checkPage(page, 'rule-from-chart');
  await save(page, 'ClusterSlow');

  await begin(page, '/checks/shop?tab=charts', chart(page, 'host-disk'), '80%');
  await save(page, 'CheckDisk');
  await begin(page, '/checks/site-db-1?tab=charts', chart(page, 'response-time'), '900 ms');
  const ofCheck = await save(page, 'CheckSlow');
  await begin(page, '/nodes/orders-db-1?tab=charts', chart(page, 'host-disk'), '80%');
  const ofMember = await save(page, 'MemberDisk');
  await begin(
    page,
    `/nodes/${encodeURIComponent(first[0]?.exporter ?? '')}?tab=charts`,
    chart(page, 'host-disk'),
    '80%',
  );
  const ofHost = await save(page, 'HostDisk');

  await begin(page, '/services/shop/cart', page.getByRole('main'), '5%');
  await expect(choice(page, 'Of')).toHaveValue('shop/cart');
  await save(page, 'ServiceErrors');

  await begin(
    page,
    `/explore?expr=${encodeURIComponent('node_load1{job="hosts"}')}`,
    page.getByRole('main'),
    '10',
  );
  await save(page, 'ExploreLoad');

  const dashboard = await product.change<{ id: string }>('POST /api/dashboards', {
    name: 'Hosts',
    variables: [
      { name: 'host', hasAll: true, from: { label: 'instance', selector: 'node_uname_info{job="hosts"}' } },
    ],
    panels: [
      {
        kind: 'lines',
        title: 'Errors',
        width: 6,
        queries: [{ expr: 'rate(node_network_receive_errs_total{instance=~"$host"}[$__rate_interval])' }],
      },
    ],
  });
  const links = [];
  for (const range of ['5m', '7d']) {
    await openPage(page, `${product.url}/dashboards/${dashboard.id}?range=${range}`);
    await page.getByRole('button', { name: 'Errors' }).click();
    links.push(
      await page.getByRole('dialog').getByRole('link', { name: 'Create alert' }).getAttribute('href'),
    );
  }
  const [near, far] = links.map((link) => new URL(link ?? '', product.url).searchParams.get('query'));
  expect(near).toBe(far);
  await page.getByRole('dialog').getByRole('link', { name: 'Create alert' }).click();
  await field(page, 'Threshold').fill('1');
  await save(page, 'PanelErrors');

  // As earlier releases stored it.
  const listed = `instance=~"${first.map(({ exporter }) => exporter.replaceAll('.', '\\\\.')).join('|')}"`;
  const former = await product.change<RuleDto>('POST /api/rules', {
    ...(await product.get<RuleDto>(`/api/rules/${ofMember}`)),
    name: 'FormerDisk',
    expr: `max by (instance) (1 - node_filesystem_avail_bytes{${listed}, fstype!~"tmpfs"} / node_filesystem_size_bytes{${listed}}) > 0.8`,
    labels: { severity: 'warning', cluster: 'orders' },
  });
  await openPage(page, `${product.url}/rules`);
  await expect(page.getByText('This rule lists the hosts that orders had')).toBeVisible();
  await checkPage(page, 'rule-with-list-in-list');
  await page.getByRole('link', { name: former.name }).click();
  await expect(page.getByTestId('listed')).toContainText('misses any that come later');
  await checkPage(page, 'rule-with-list');
  await button(page, 'Cover all hosts of orders').click();
  await expect(sentence(page)).toHaveText('Fullest disk of orders above 80%');
  const saveChange = async (): Promise<void> => {
    await button(page, 'Review and save').click();
    await page.getByRole('dialog').getByRole('button', { name: /^Save/ }).click();
    await expect(page.getByRole('dialog')).toBeHidden();
  };
  await saveChange();

  await writeFile(path.join(product.dataDir, 'quorate.yml'), configOf([...first, later]));
  await product.change('POST /-/reload');
  // A rule about one member, host or check stays with it, until it is given another.
  for (const [id, subject] of [
    [ofMember, 'orders-db-3'],
    [ofCheck, 'site-db-3'],
    [ofHost, later.exporter],
  ] as const) {
    await openPage(page, `${product.url}/rules/${id}`);
    await choice(page, 'Of').selectOption(subject);
    await expect(sentence(page)).toContainText(` of ${id === ofHost ? later.name : subject} above`);
    await saveChange();
  }
  expect((await product.get<RuleDto>(`/api/rules/${ofCheck}`)).labels.cluster).toBe('site-db-3');

  later.state.isBroken = true;
  const disk = 'Fullest disk on db-3: 98%, above 80%.';
  const slow = (node: string) => expect.stringMatching(`^Response time on ${node}: .* m?s, above 900 ms.$`);
  const expected = {
    ClusterDisk: [disk],
    FormerDisk: [disk],
    CheckDisk: [disk],
    HostDisk: [disk],
    MemberDisk: [expect.stringMatching(/^Fullest disk on orders-db-3: 98%/)],
    ClusterSlow: [slow('orders-db-3')],
    CheckSlow: [slow('.*db-3')],
    ServiceErrors: [expect.stringContaining('cart')],
    ExploreLoad: [expect.stringContaining('db-3: 40, above 10')],
    PanelErrors: [expect.stringContaining('Errors on db-3')],
  };
  const summariesOf = (name: string) =>
    receiver.received
      .flatMap(({ body }) => body.alerts)
      .flatMap(({ labels, annotations }) => (labels.alertname === name ? (annotations.summary ?? '') : []));
  const received = () => Object.fromEntries(Object.keys(expected).map((name) => [name, summariesOf(name)]));
  await expect.poll(received, { timeout: 120_000 }).toEqual(expected);
});
