import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { promisify } from 'node:util';

import { expect, test } from '@playwright/test';
import { z } from 'zod';

import { hasAlertmanager, startAlertmanager } from '#bench/harness/alertmanager.ts';
import { startProduct } from '#bench/harness/product.ts';
import { backfill, startPrometheus, versionOf } from '#bench/harness/prometheus.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serveMetrics, serveWebhook } from '#lib/engine/testdata/servers.ts';

const ROOT = path.join(import.meta.dirname, '..');
const COMMAND = path.join(ROOT, 'bin/quorate.ts');
const PAGE = readFileSync(path.join(ROOT, 'docs/moving-over.md'), 'utf8');
const [START = '', ...STEPS] = Array.from(PAGE.matchAll(/```sh\n(.*?)\n```/gs), ([, text = '']) => text);

const RULES = `groups:
  - name: queues
    rules:
      - { alert: Backlog, expr: queue > 5, labels: { team: db }, annotations: { summary: '{{ $value }} wait' } }
      - { alert: Busy, expr: queue > 1 }
      - { alert: OnlyInThePast, expr: queue > 100 }
`;

const labels = z.record(z.string(), z.string());
const alerts = z.array(z.object({ labels, annotations: labels }));
const TargetsSchema = z.object({
  data: z.object({
    activeTargets: z.array(z.object({ labels, scrapeUrl: z.string(), health: z.string() })).length(1),
  }),
});
const SilencesSchema = z.array(z.object({ comment: z.string(), endsAt: z.coerce.date() })).length(1);
const ResultSchema = z.object({ data: z.object({ result: z.array(z.unknown()).length(1) }) });

const cleanups: (() => unknown)[] = [];
const after = (cleanup: () => unknown): void => void cleanups.unshift(cleanup);
test.afterAll(async () => {
  for (const cleanup of cleanups) await cleanup();
});

test('the commands of the page on moving over replace Prometheus and Alertmanager', async () => {
  test.skip(!hasAlertmanager() || versionOf('promtool') === 0, 'needs Prometheus and Alertmanager');
  const folder = mkdtempSync(path.join(tmpdir(), 'moving-over-'));
  after(() => rmSync(folder, { recursive: true, force: true }));
  const [target, hook] = await Promise.all([serveMetrics(() => 'queue 7\n'), serveWebhook()]);
  after(() => Promise.all([target.stop(), hook.stop()]));
  const routing = {
    route: {
      receiver: 'ops',
      group_by: ['alertname'],
      group_wait: '0s',
      routes: [{ receiver: 'db', matchers: ['team="db"'] }],
    },
    receivers: ['ops', 'db'].map((name) => ({
      name,
      webhook_configs: [{ url: `http://${hook.address}/${name}` }],
    })),
  };
  const config = `global: { scrape_interval: 1s, evaluation_interval: 1s, external_labels: { site: north } }
rule_files: [${folder}/rules.yml]
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]
`;
  const files = { 'rules.yml': RULES, 'quorate.yml': config, 'alertmanager.yml': JSON.stringify(routing) };
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text);

  const alertmanager = await startAlertmanager(routing);
  after(alertmanager.stop);
  const now = Math.floor(Date.now() / 1000);
  const history = Array.from(
    { length: 1000 },
    (_, i) => `queue{job="app",instance="${target.address}"} ${i} ${now - (1010 - i) * 240}`,
  );
  const alerting = `alerting: { alertmanagers: [{ static_configs: [{ targets: ['${new URL(alertmanager.url).host}'] }] }] }`;
  const prometheus = await startPrometheus({ after }, config + alerting, (data) => backfill(data, history));
  const shell = (script: string) => promisify(execFile)('sh', ['-ec', script]);
  await shell(`amtool --alertmanager.url=${alertmanager.url} silence add job=old -a me -c retired`);
  /** Only Quorate sends a key. Its built-in alerts about this machine are left out. */
  const notified = (isOurs: boolean) =>
    new Map(
      hook.received
        .filter(({ key }) => (key !== 'undefined') === isOurs)
        .flatMap(({ url, body }) =>
          z
            .object({ alerts })
            .parse(body)
            .alerts.map((alert) => ({ url, ...alert })),
        )
        .filter((alert) => alert.labels.job === 'app')
        .map((alert) => [alert.labels.alertname, alert]),
    );
  await eventually('Alertmanager notifies', () => notified(false).size === 2);

  const movedAt = Date.now() / 1000;
  const quorate = await startProduct({
    command: [COMMAND, ...START.split(/[\s\\]+/).slice(1)],
    dataDir: path.join(folder, 'quorate-data'),
    installed: { node: process.execPath, spawn: { cwd: folder } },
  });
  after(() => quorate.stop());
  await eventually('Quorate notifies', () => notified(true).size >= 2);
  for (const step of STEPS)
    await shell(
      step
        .replace('http://localhost:9090', prometheus)
        .replace('http://localhost:9093', alertmanager.url)
        .replace('http://127.0.0.1:9320', quorate.url)
        .replace(/^quorate (\S+)/, `'${process.execPath}' '${COMMAND}' $1 --url ${quorate.url}`),
    );

  const expectSame = async (schema: z.ZodType, theirs: string, address: string): Promise<void> =>
    expect(schema.parse(await quorate.get(address))).toEqual(
      schema.parse(await (await fetch(theirs + address)).json()),
    );
  await expectSame(TargetsSchema, prometheus, '/api/v1/targets');
  await expectSame(SilencesSchema, alertmanager.url, '/api/v2/silences');
  await expectSame(ResultSchema, prometheus, `/api/v1/query?query=queue[3d]&time=${movedAt}`);
  await expectSame(
    ResultSchema,
    prometheus,
    `/api/v1/query_range?query=sum(queue)&start=${now - 259_201}&end=${now}&step=1h`,
  );
  expect(notified(true)).toEqual(notified(false));
});
