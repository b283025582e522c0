import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { RequestListener, Server } from 'node:http';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { RulesDto } from '#lib/alerting/rules/api/schema.ts';
import type { StatusDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';

import { openPage } from './open-page.ts';

const servers: Server[] = [];
test.afterAll(() => {
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
});
const serve = (listener: RequestListener): Promise<string> =>
  new Promise((resolve) => {
    const server = createServer(listener);
    servers.push(server);
    server.listen(0, '127.0.0.1', () => {
      const address = server.address();
      resolve(`127.0.0.1:${typeof address === 'object' && address !== null ? address.port : 0}`);
    });
  });
const TEXT = { 'content-type': 'text/plain; version=0.0.4' };

let product: Product;
let addresses: Record<'good' | 'html' | 'huge' | 'endless' | 'bad', string>;
const CONFIG = (extra = ''): string => `global:
  scrape_interval: 1s
  scrape_timeout: 1s
  evaluation_interval: 1s
rule_files: ['*.rules.yml']
scrape_configs:
${Object.entries(addresses)
  .map(
    ([job, address]) =>
      `  - job_name: ${job}\n    body_size_limit: 16MB\n    static_configs: [{ targets: ['${address}'] }]`,
  )
  .join('\n')}
  - job_name: nobody
    static_configs: [{ targets: ['127.0.0.1:1'] }]
${extra}`;

test.beforeAll(async () => {
  addresses = {
    good: await serve((_request, response) => response.writeHead(200, TEXT).end('fine 1\n')),
    html: await serve((_request, response) =>
      response.writeHead(200, { 'content-type': 'text/html' }).end('<h1>Hello</h1>'),
    ),
    huge: await serve((_request, response) => {
      response.writeHead(200, TEXT);
      const chunk = Buffer.alloc(1024 * 1024, 'a 1\n');
      let sent = 0;
      const write = (): void => {
        while (sent < 1024) {
          sent += 1;
          if (!response.write(chunk)) {
            response.once('drain', write);
            return;
          }
        }
        response.end();
      };
      response.on('error', () => undefined);
      write();
    }),
    endless: await serve((_request, response) => {
      response.writeHead(200, TEXT);
      response.write('a 1\n');
    }),
    bad: await serve((_request, response) =>
      response.writeHead(200, TEXT).end('a 1\nb 1\nc 1\nd 1\ne 1\nf 1\ng{x="1} 1\nh 1\n'),
    ),
  };
  product = await startProduct({ config: CONFIG() });
});
test.afterAll(() => product.stop());

const errorOf = async (job: string): Promise<string> =>
  eventually(`an error of ${job}`, async () => {
    const { data } = await product.get<TargetsDto>('/api/v1/targets');
    return data.activeTargets.find((target) => target.scrapePool === job)?.lastError || null;
  });

test('every bad target shows one clear error on the targets page, and the good target is still scraped', async ({
  page,
}) => {
  const expected = {
    html: /text\/html.*not a metrics format/,
    huge: /larger than 16000000 bytes|larger than 16777216 bytes/,
    endless: /body stopped at 4 bytes/,
    bad: /line 7, column \d+: .*not closed; the body is text, 38 bytes/,
    nobody: /ECONNREFUSED|bad port/,
  };
  for (const [job, error] of Object.entries(expected)) await expect.poll(() => errorOf(job)).toMatch(error);
  await eventually('the good target is up', async () => {
    const { data } = await product.get<TargetsDto>('/api/v1/targets');
    return data.activeTargets.find((target) => target.scrapePool === 'good')?.health === 'up';
  });
  await openPage(page, `${product.url}/settings/targets`);
  for (const error of Object.values(expected))
    await expect(page.locator('table').first()).toContainText(error);
  await eventually('one event for each', async () => {
    const { events } = await product.get<EventsDto>('/api/events?kind=scrape.failed');
    // On a busy machine, a scrape of the good target may time out.
    return events.filter(({ detail }) => detail.job !== 'good').length === Object.keys(expected).length;
  });
});

test('with an invalid configuration file, the previous configuration stays active and the page shows what is wrong and where, until it is fixed', async ({
  page,
}) => {
  const file = path.join(product.dataDir, 'quorate.yml');
  const targets = async () => (await product.get<TargetsDto>('/api/v1/targets')).data.activeTargets.length;
  const before = await targets();
  await writeFile(file, `${CONFIG()}\n  bad: [`);
  const message = await eventually(
    'the error is in the status',
    async () => (await product.get<StatusDto>('/api/status')).config.error?.text,
  );
  expect(message).toMatch(/quorate\.yml:\d+:\d+: invalid YAML/);
  expect(await targets()).toBe(before);
  await openPage(page, `${product.url}/settings/targets`);
  await expect(page.getByRole('main').getByRole('alert').last()).toContainText('invalid YAML');
  const reloaded = await fetch(`${product.url}/-/reload`, { method: 'POST' });
  expect(reloaded.ok).toBe(false);
  await writeFile(
    file,
    CONFIG(`  - job_name: more\n    static_configs: [{ targets: ['${addresses.good}'] }]\n`),
  );
  await eventually('the corrected file is active', async () => (await targets()) === before + 1);
  expect((await product.get<StatusDto>('/api/status')).config.error).toBeNull();
  await writeFile(file, CONFIG());
  product.process.kill('SIGHUP');
  await eventually('reloaded', async () => (await targets()) === before);
});

test('a changed rule file is reloaded at once; an invalid one is reported with its line, and the old rules stay active', async ({
  page,
}) => {
  const write = (expr: string) =>
    writeFile(
      path.join(product.dataDir, 'own.rules.yml'),
      `groups:\n  - name: mine\n    rules:\n      - { alert: Mine, expr: "${expr}" }\n`,
    );
  const mine = async () =>
    (await product.get<AlertsDto>('/api/alerts')).alerts.find(({ rule }) => rule === 'Mine');
  /** Lets the page refresh now instead of five seconds later. */
  const refresh = () => page.clock.runFor(5000);
  await write('vector(1)');
  const began = await eventually('it fires', async () => (await mine())?.since);
  await page.clock.install();
  await openPage(page, `${product.url}/rules`);
  const row = page.locator('[data-rule="Mine"]');
  await expect(row).toContainText('vector(1)');
  await expect(row).toContainText('firing');
  await write('vector(1');
  await eventually(
    'the error is known',
    async () => (await product.get<RulesDto>('/api/rules')).problems.length > 0,
  );
  await refresh();
  await expect(page.getByRole('main').getByRole('alert').last()).toContainText(
    /own\.rules\.yml:4:\d+: could not parse expression/,
  );
  await expect(row).toContainText('vector(1)');
  await write('vector(2)');
  await eventually('the new value', async () => (await mine())?.value === 2);
  await refresh();
  await expect(row).toContainText('vector(2)');
  await expect(page.getByText(/could not parse/)).toHaveCount(0);
  expect((await mine())?.since).toBe(began);
});
