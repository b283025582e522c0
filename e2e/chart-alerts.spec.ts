import { expect, test } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { RulesDto } from '#lib/alerting/rules/api/schema.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { unfold } from './unfold.ts';

test.skip(
  noEtcd !== null || isMissing('prometheus-node-exporter'),
  'apt-get install etcd-server prometheus-node-exporter',
);

const running = new AsyncDisposableStack();
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
let product: Product;
let receiver: Awaited<ReturnType<typeof startReceiver>>;

const METRICS = `cache_bytes 3221225472
reply_seconds 0.0124
hits 77.1
requests{code="200"} 960
requests{code="500"} 40
`;

test.beforeAll(async () => {
  receiver = await start(startReceiver());
  const etcd = await start(startEtcd({}));
  const host = await start(startNodeExporter());
  const app = await start(
    serve((_, response) => response.setHeader('content-type', 'text/plain').end(METRICS)),
  );
  const config = {
    scrape_configs: Object.entries({ host, app }).map(([name, { address }]) => ({
      job_name: name,
      scrape_interval: '2s',
      static_configs: [{ targets: [address] }],
    })),
    notify: {
      route: { receiver: 'ops', group_by: ['...'], group_wait: '0s' },
      receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
    },
  };
  product = await start(startProduct({ config: JSON.stringify(config) }));
  await product.change('POST /api/targets', {
    kind: 'etcd',
    name: 'orders',
    title: 'Order book',
    address: etcd.members[0]?.address,
  });
});
test.afterAll(() => running.disposeAsync());

const field = (page: Page, name: string) => page.getByRole('textbox', { name, exact: true });
const choice = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const plain = (text: string | null) => (text ?? '').replaceAll('\u00a0', ' ').trim();
const summariesOf = (name: string) =>
  receiver.received
    .flatMap(({ body }) => body.alerts)
    .flatMap(({ labels, annotations }) => (labels.alertname === name ? (annotations.summary ?? '') : []));
const checkPage = async (page: Page, name: string): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 1100 });
    await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
    await saveScreenshot(page, name);
  }
  expect(await faultsOf(page)).toEqual([]);
};

interface Chart {
  readonly name: string;
  /** Its value as it is written, such as `77.1%`. */
  readonly shown: string;
  readonly href: string;
}

const hrefIn = async (within: Locator): Promise<string> =>
  (await within.getByRole('link', { name: 'Create alert' }).getAttribute('href')) ?? '';
const shownBy = async (value: Locator): Promise<string> => {
  await expect(value).toHaveText(/^\d/);
  return plain(await value.textContent());
};

/**
 * Opens the form of a chart's rule. A threshold that is one last digit above the chart's value must select nothing,
 * and one that is as far below must select it. The form keeps the latter.
 * @param at the time of the value; absent: now
 */
const tryThresholds = async (page: Page, { name, shown, href }: Chart, at?: string): Promise<void> => {
  const [, digits = '', unit] = /^([\d.,]+)(.*)$/.exec(shown) ?? [];
  const value = Number(digits.replaceAll(',', ''));
  const step = 10 ** -(digits.split('.')[1]?.length ?? 0);
  await openPage(page, product.url + href);
  await unfold(page, 'PromQL');
  for (const [threshold, count] of [
    [value + step, 0],
    [value - step, 1],
  ] as const) {
    const typed = `${Number(threshold.toPrecision(6))}${unit}`;
    await field(page, 'Threshold').fill(typed);
    await expect(async () => {
      const query = await field(page, 'Expression').innerText();
      const { data } = await product.get<{ data: { result: unknown[] } }>(
        `/api/v1/query?${new URLSearchParams({ query, ...(at !== undefined && { time: at }) }).toString()}`,
      );
      expect(data.result, query).toHaveLength(count);
    }, `${name} above ${typed}`).toPass({ timeout: 60_000 });
  }
};

const save = async (page: Page, name: string): Promise<void> => {
  await field(page, 'Rule').fill(name);
  await expect(field(page, 'For')).toHaveValue('2m');
  await field(page, 'For').fill('0s');
  await button(page, 'Save').click();
  await expect(page).toHaveURL(/rules\/ui-/);
};

/** For charts whose values stay: the message of the rule has the value as the chart writes it. */
const expectMessages = async (charts: readonly Chart[]): Promise<void> => {
  for (const { name, shown } of charts)
    expect(await eventually(`${name} fires`, () => summariesOf(name)[0])).toContain(`: ${shown}, above `);
};

test('each chart of a member makes a rule in its own unit', async ({ page }) => {
  const member = `${product.url}/nodes/n1?tab=charts`;
  await openPage(page, member);
  const sections = page.locator('[data-chart]');
  await eventually('the host is known', async () => {
    await page.reload();
    await sections.first().waitFor();
    return (await page.locator('[data-chart="chart.host-disk"]').count()) > 0;
  });
  const hrefs: string[] = [];
  for (const section of await sections.all()) {
    await shownBy(section.locator('li b').first());
    hrefs.push(await hrefIn(section));
  }
  // Most values are whatever this machine is doing, so charts and rules are compared at one instant.
  const at = new Date().toISOString();
  await eventually(
    'that instant is stored',
    async () => Date.parse((await product.get<RulesDto>('/api/rules')).at) > Date.parse(at) + 6000,
  );
  await openPage(page, `${member}&at=${at}`);
  await expect(sections).toHaveCount(hrefs.length);
  const charts: Chart[] = [];
  for (const [i, section] of (await sections.all()).entries()) {
    const name = (await section.getAttribute('data-chart'))?.replace('chart.', '') ?? '';
    charts.push({ name, shown: await shownBy(section.locator('li b').first()), href: hrefs[i] ?? '' });
  }
  expect(charts.length).toBeGreaterThan(6);
  for (const chart of charts) {
    await tryThresholds(page, chart, at);
    if (['db-size', 'host-disk'].includes(chart.name)) await save(page, chart.name);
  }
  await expectMessages(charts.filter(({ name }) => name === 'db-size'));
  expect(summariesOf('db-size')[0]).toMatch(/^Database size on n1: [\d.]+ kB, above/);
  await openPage(page, `${product.url}/rules`);
  await expect(page.locator('[data-rule="host-disk"]')).toContainText(/Fullest disk of .* above [\d.]+%/);
  await checkPage(page, 'rule-sentences');
  await page.getByLabel('Show PromQL').check();
  await expect(page.locator('[data-rule="host-disk"]')).toContainText('node_filesystem_avail_bytes');
  await openPage(page, `${product.url}/alerts`);
  await expect(page.getByTestId('alerts')).toContainText(/[\d.]+\skB, above [\d.]+\skB/);
  await saveScreenshot(page, 'alerts-with-units');
});

test('so do Explore and the panels of a dashboard', async ({ page }) => {
  const panels = Object.entries({
    cache_bytes: 'bytes',
    reply_seconds: '',
    hits: 'percent',
    'hits / 100': 'percentunit',
    'sum(requests)': 'reqps',
  }).map(([expr, unit], i) => ({
    kind: 'value',
    title: `Panel ${i}`,
    width: 3,
    queries: [{ expr }],
    style: { unit },
  }));
  const { id } = await product.change<{ id: string }>('POST /api/dashboards', { name: 'App', panels });
  await openPage(page, `${product.url}/dashboards/${id}`);
  const charts: Chart[] = [];
  for (const { title } of panels) {
    const value = page
      .getByRole('group', { name: title })
      .getByText(/^[\d.]+[%K\s]/)
      .first();
    await value.waitFor();
    await page.getByRole('button', { name: title }).click();
    charts.push({ name: title, shown: await shownBy(value), href: await hrefIn(page.getByRole('dialog')) });
    await page.keyboard.press('Escape');
  }
  for (const expr of ['cache_bytes', 'reply_seconds', 'hits']) {
    await openPage(page, `${product.url}/explore?expr=${expr}`);
    const shown = await shownBy(page.getByTestId('explore-series').locator('tbody td.num').nth(1));
    charts.push({ name: expr, shown, href: await hrefIn(page.getByRole('main')) });
  }
  expect(charts.map(({ shown }) => shown)).toEqual([
    '3 GiB',
    '12.4 ms',
    '77.1%',
    '77.1%',
    '1K req/s',
    '3.22 GB',
    '12.4 ms',
    '77.1',
  ]);
  for (const chart of charts) {
    await tryThresholds(page, chart);
    await save(page, chart.name);
  }
  await expectMessages(charts);
});

test('the builder makes a share with two levels, a recovery and hours, and shows and tests its message', async ({
  page,
}) => {
  await openPage(page, `${product.url}/rules/new`);
  await choice(page, 'When').selectOption('metric');
  await choice(page, 'Metric').fill('requests');
  await button(page, 'Add filter').click();
  await choice(page, 'Label').fill('code');
  await choice(page, 'Value').fill('500');
  await choice(page, 'Combine').selectOption('share');
  await unfold(page, 'More options', 'Severity');
  await field(page, 'Name of the value (optional)').fill('Failed requests');
  await expect(page.getByTestId('proposal')).toContainText(
    'about 4%. With 6%, the rule wouldn’t have fired.',
  );
  await button(page, 'Use 6%').click();
  await expect(field(page, 'Threshold')).toHaveValue('6%');
  for (const [text, error] of Object.entries({ '0,5': 'Write 0.5% or 50%', '10 GB': 'such as 10%' })) {
    await field(page, 'Threshold').fill(text);
    await expect(field(page, 'Threshold')).toHaveAccessibleDescription(new RegExp(error));
    await expect(button(page, 'Save')).toBeDisabled();
  }
  await field(page, 'Threshold').fill('150');
  await expect(page.getByTestId('unreachable')).toContainText('can never fire');
  await field(page, 'Threshold').fill('2,5');
  await field(page, 'Critical from (optional)').fill('2%');
  await expect(field(page, 'Critical from (optional)')).toHaveAccessibleDescription(
    'It must be above the threshold.',
  );
  await field(page, 'Critical from (optional)').fill('3.5%');
  await field(page, 'Recovers at (optional)').fill('2');
  await field(page, 'For').fill('0s');
  await page.getByLabel('Notify only during working hours').check();
  await choice(page, 'Time zone').fill('Asia/Shanghai');
  await page.getByLabel('Send critical alerts at any time').check();
  const message = 'Failed requests: 4%, above 3.5%.';
  await expect(page.getByTestId('rule-message')).toContainText(message.slice(0, -1));
  await expect(page.getByTestId('backtest-sentence')).toContainText('Critical once.');
  await expect(page.getByTestId('limits').locator('li')).toHaveText([
    'threshold > 2.5%',
    'critical > 3.5%',
    'recovers at 2%',
  ]);
  await checkPage(page, 'builder-share');
  await button(page, 'Send a test to ops').click();
  await expect.poll(() => summariesOf('Test of Requests')).toEqual([`Test: ${message}`]);
  await button(page, 'Save').click();
  await expect.poll(() => summariesOf('Requests')).toEqual([message]);

  await expect(page).toHaveURL(/rules\/ui-/);
  await expect(field(page, 'Recovers at (optional)')).toHaveValue('2%');
  await field(page, 'Threshold').fill('3');
  await button(page, 'Review and save').click();
  await expect(page.getByTestId('review')).toHaveText(
    /^BeforeFailed requests above 2\.5%.*AfterFailed requests above 3%; critical above 3\.5%; recovers at 2%; notifies Mon–Fri/,
  );
  await expect(page.getByRole('dialog').getByText('quorate_unit')).toBeHidden();
  await saveScreenshot(page, 'review');
});

test('a built-in threshold is tuned in its unit, and write latency offers to turn its check on', async ({
  page,
}) => {
  await openPage(page, `${product.url}/rules/ready-CertificateExpiring`);
  await expect(field(page, 'Threshold')).toHaveAttribute('placeholder', '14 d');
  await field(page, 'Threshold').fill('30');
  await expect(page.getByTestId('rule-sentence')).toContainText('expires below 30 d');
  await button(page, 'Save').click();
  await expect(field(page, 'Expression')).toContainText('< 2592000');

  // What a chart has filled in goes when the rule measures something else.
  await openPage(page, `${product.url}/rules/new?query=a{cluster="other"}/b&unit=s&title=Fullest+disk`);
  await choice(page, 'When').selectOption('write-latency');
  await expect(field(page, 'Rule')).toHaveValue('Write latency');
  await expect(page.getByText('More options', { exact: true })).toBeVisible();
  await expect(page.getByTestId('result-quiet')).toContainText('Write latency needs a write check');
  await checkPage(page, 'needs-write-check');
  await button(page, 'Turn on the write check for Order book').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await expect(page.getByTestId('result-now')).toContainText(/Order book[\d.]+\s[mµ]?s/);
});
