import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import type { EtcdCluster } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { ReceiversDto } from '#lib/alerting/receivers/api/schema.ts';
import { serve, startRaft } from '#lib/engine/testdata/servers.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { exprOf } from '#lib/model/rules/condition.ts';
import { SIGNAL_IDS, SIGNALS } from '#lib/model/rules/signals.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage, untilAlive } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { unfold } from './unfold.ts';

test.skip(
  noEtcd !== null || isMissing('prometheus-node-exporter'),
  'apt-get install etcd-server prometheus-node-exporter',
);

let running: AsyncDisposableStack;
let receiver: Awaited<ReturnType<typeof startReceiver>>;
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
test.beforeEach(async () => {
  running = new AsyncDisposableStack();
  receiver = await start(startReceiver());
});
test.afterEach(() => running.disposeAsync());

const sent = () => receiver.received.flatMap(({ body }) => body.alerts);
const choice = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last();
const untilHealthy = (product: Product, cluster: string) =>
  eventually(`${cluster} is healthy`, async () => {
    const found = await product.get<ClusterDto>(`/api/clusters/${cluster}`).catch(() => null);
    return found?.verdict.level === 'healthy' && found;
  });
const checkLayout = async (page: Page, name: string): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
    await saveScreenshot(page, name);
  }
  expect(await faultsOf(page)).toEqual([]);
};

/** Cuts the leader off, and writes 1,100 keys without it. @returns its name */
const leaveBehind = async (etcd: EtcdCluster, product: Product): Promise<string> => {
  const leader = (await untilHealthy(product, 'orders')).leader?.node ?? '';
  etcd.isolate(leader);
  for (const member of etcd.members.filter(({ name }) => name !== leader))
    for (let round = 0; round < 55; round += 1)
      await Promise.all(
        Array.from({ length: 10 }, () =>
          eventually('a write', () => etcd.post(member, '/v3/kv/put', { key: 'aw==' })),
        ),
      );
  return leader;
};

/** The proxy of a service whose calls take two seconds, and fail. */
const startMesh = () => {
  const call =
    'reporter="destination",source_workload="web",source_workload_namespace="shop",destination_workload="cart",destination_workload_namespace="shop",request_protocol="http",response_code="503"';
  let count = 0;
  return serve((_, response) => {
    count += 100;
    const buckets = Object.entries({ 1000: 0, 2500: count, '+Inf': count }).map(
      ([le, n]) => `istio_request_duration_milliseconds_bucket{${call},le="${le}"} ${n}\n`,
    );
    response
      .setHeader('content-type', 'text/plain')
      .end(`istio_requests_total{${call}} ${count}\n${buckets.join('')}`);
  });
};

test('without PromQL, eight actions send the lag of a real etcd to a webhook; every other signal fires, too', async ({
  page,
}) => {
  const etcd = await start(startEtcd({ tls: true, isRelayed: true }));
  const { ca, cert, key } = etcd.certificates ?? {};
  const orders = {
    name: 'orders',
    system: 'etcd',
    scheme: 'https',
    seeds: [etcd.members[0]?.address],
    tls_config: { ca_file: ca, cert_file: cert, key_file: key },
    write_check: {},
  };
  const product = await start(startProduct({ config: JSON.stringify({ clusters: [orders] }) }));
  await untilHealthy(product, 'orders');
  await openPage(page, product.url);
  await page.getByRole('link', { name: 'Rules', exact: true }).click();
  await page.getByRole('link', { name: 'New rule' }).click();
  await choice(page, 'When').selectOption({ label: 'replication lag' });
  await page.getByLabel('For', { exact: true }).fill('5s');
  await button(page, 'Add receiver').click();
  await page.locator('[name="settings.url"]').fill(receiver.url);
  await page.getByRole('dialog').getByRole('button', { name: 'Save' }).click();
  await page.getByRole('main').getByRole('button', { name: 'Save' }).click();

  await expect(page.getByText('version 1', { exact: true })).toBeVisible();
  await expect(choice(page, 'Of')).toHaveValue('orders');
  await unfold(page, 'PromQL');
  await expect(page.getByRole('textbox', { name: 'Expression' })).toHaveText(
    'quorate_member_applied_lag{cluster="orders"} > 1000',
  );
  // The lag may join the incident after its first message, and would then wait five minutes for the next one.
  const [added] = (await product.get<ReceiversDto>('/api/receivers')).receivers;
  await product.change(`PUT /api/receivers/${added?.id}`, { ...added, groupIntervalMs: 1000 });
  const host = await start(startNodeExporter());
  for (const [name, { address }] of Object.entries({ host, mesh: await start(startMesh()) }))
    await product.change('POST /api/targets', {
      kind: 'exporter',
      name,
      address,
      path: '/metrics',
      intervalMs: 2000,
    });
  const scopes = { cluster: 'orders', instance: host.address, service: 'shop/cart' };
  // A forecast takes minutes of growth, so `risks.spec.ts` has that signal.
  const signals = SIGNAL_IDS.filter((id) => id !== 'time-left');
  for (const signal of signals)
    for (const scope of [scopes[SIGNALS[signal].scope], '', 'elsewhere']) {
      const { op, threshold } = SIGNALS[signal];
      const expr = exprOf({
        subject: { kind: 'signal', signal, scope },
        op,
        threshold: String(op === '<' ? threshold : 0),
      });
      await product.change('POST /api/rules', {
        group: 'signals',
        name: `${signal} of ${scope || 'all'}`,
        expr,
        keepFiringForMs: 600_000,
      });
    }

  const behind = await leaveBehind(etcd, product);
  const alert = await eventually('the lag is sent', () =>
    sent().find(({ labels }) => labels.alertname === 'Replication lag'),
  );
  expect(alert.annotations.summary).toMatch(
    new RegExp(`^Replication lag on ${behind}: 1,\\d{3} entries, above 1,000 entries\\.$`),
  );
  await checkLayout(page, 'builder');
  etcd.kill(behind);
  const firing = async () =>
    (await product.get<AlertsDto>('/api/alerts?limit=500')).alerts.filter(({ rule }) =>
      rule.includes(' of '),
    );
  await expect
    .poll(async () => [...new Set((await firing()).map(({ rule }) => rule))].toSorted())
    .toEqual(signals.flatMap((id) => [`${id} of all`, `${id} of ${scopes[SIGNALS[id].scope]}`]).toSorted());
  for (const { annotations } of await firing()) expect(annotations.summary).not.toMatch(/^ | {2}|<error|NaN/);
});

test('NodeDown waits two minutes in one cluster and pages in another, and drafts survive', async ({
  page,
}) => {
  const calm = await start(startRaft('calm', ['c-1', 'c-2', 'c-3'], '7'));
  const other = await start(startRaft('other', ['o-1', 'o-2', 'o-3'], '7'));
  const notify = {
    route: { receiver: 'ops', group_by: ['...'], group_wait: '0s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
  };
  const product = await start(
    startProduct({
      config: `clusters: [${calm.config}, ${other.config}]\nnotify: ${JSON.stringify(notify)}`,
    }),
  );
  await Promise.all(['calm', 'other'].map((name) => untilHealthy(product, name)));
  page.on('dialog', (question) => void question.accept());
  await openPage(page, `${product.url}/rules/ready-NodeDown`);
  await choice(page, 'Override for a cluster…').selectOption('calm');
  await page.getByRole('group', { name: 'calm' }).getByLabel('For').fill('2m');
  await button(page, 'Save').click();
  await expect(page.getByText('version 2', { exact: true })).toBeVisible();
  await Promise.all([calm.kill('c-3'), other.kill('o-3')]);

  await openPage(page, `${product.url}/rules`);
  await page.getByRole('link', { name: 'New rule' }).click();
  await choice(page, 'When').selectOption('metric');
  await choice(page, 'Metric').fill('quorate_probe_sucess');
  await button(page, 'Add filter').click();
  await choice(page, 'Label').fill('node');
  await choice(page, 'Value').fill('c-1');
  await page.getByLabel('Threshold').fill('2');
  await page.goBack();
  await page.getByRole('link', { name: 'New rule' }).click();
  await expect(choice(page, 'Value')).toHaveValue('c-1');
  await page.reload();
  await untilAlive(page);
  await unfold(page, 'PromQL');
  await expect(page.getByRole('textbox', { name: 'Expression' })).toHaveText(
    'quorate_probe_sucess{node="c-1"} > 2',
  );
  await expect(page.getByTestId('result-quiet')).toContainText('Did you mean quorate_probe_success?');
  await checkLayout(page, 'typo');
  await button(page, 'Save').click();
  await page.getByRole('link', { name: 'Duplicate' }).click();
  await expect(page.getByRole('textbox', { name: 'Rule', exact: true })).toHaveValue(
    'Quorate probe sucess copy',
  );
  await openPage(page, `${product.url}/rules`);
  await expect(page.locator('[data-group=own]')).toContainText(/no data.*There is no metric/);
  await saveScreenshot(page, 'rules');

  await eventually('the outage has lasted 20 s', async () => {
    const { at, alerts } = await product.get<AlertsDto>('/api/alerts');
    return alerts.some(({ node, since }) => node === 'c-3' && Date.parse(at) - Date.parse(since) > 20_000);
  });
  const pages = () =>
    sent().flatMap(({ labels }) => (labels.cluster ? `${labels.alertname} ${labels.cluster}` : []));
  await expect.poll(pages).toEqual(['NodeDown other', 'QuorumAtRisk other']);
  await openPage(page, `${product.url}/rules/ready-NodeDown`);
  await expect(page.getByTestId('backtest-sentence')).toContainText('fired 1 time');
  await checkLayout(page, 'overrides');
  await button(page, 'Reset').click();
  await expect(page.getByTestId('backtest-sentence')).toContainText(/fired 2 times.*saved rule fired once/);
  await button(page, 'Save').click();
  await expect.poll(pages).toContain('NodeDown calm');
});

test('a form that is opened before the first scrape gets its labels and its proposal afterwards', async ({
  page,
}) => {
  const product = await start(startProduct({ config: '{}' }));
  await openPage(page, `${product.url}/rules/new`);
  await choice(page, 'When').selectOption('metric');
  await button(page, 'Add filter').click();
  const inVain = [/\/labels\?.*jobs_waiting/, /max\(jobs_waiting/].map((asked) =>
    page.waitForResponse((response) => asked.test(`${response.url()} ${response.request().postData()}`)),
  );
  await choice(page, 'Metric').fill('jobs_waiting');
  await Promise.all(inVain);

  const { address } = await start(
    serve((_, response) =>
      response.setHeader('content-type', 'text/plain').end('jobs_waiting{queue="mail"} 4\n'),
    ),
  );
  await product.change('POST /api/targets', {
    kind: 'exporter',
    name: 'jobs',
    address,
    path: '/metrics',
    intervalMs: 2000,
  });
  await expect.soft(page.locator('datalist option', { hasText: /^queue$/ })).toBeAttached();
  await expect(page.getByTestId('proposal')).toContainText('about 4. With 6, the rule wouldn’t have fired.');
});
