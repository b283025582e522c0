import { once } from 'node:events';
import { openSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { json } from 'node:stream/consumers';

import { stringify } from 'yaml';
import { z } from 'zod';

import { startProgram } from '#bench/harness/program.ts';
import type { Ms } from '#lib/model/time.ts';

/** Runs Quorate, and Prometheus with the blackbox exporter and Alertmanager. Their ports are free in the namespace. */

export const QUORATE = 'Quorate';
export const SETTINGS = {
  usual: { name: '15 s, `for: 1m`', interval: '15s', wait: '1m' },
  fast: { name: '1 s, `for: 3s`', interval: '1s', wait: '3s' },
  patient: { name: '1 s, `for: 10s`', interval: '1s', wait: '10s' },
} as const;

/** A firing alert, as it reached the webhook. */
export interface Message {
  readonly at: Ms;
  readonly monitor: string;
  readonly alert: string;
  readonly node: string | undefined;
  readonly description: string;
}

const texts = z.record(z.string(), z.string());
const Webhook = z.object({
  alerts: z.array(z.object({ status: z.string(), labels: texts, annotations: texts })),
});

/** For both sides. No message waits for another node's, and an alert that fires again is sent again. */
const NOTIFY = {
  route: {
    receiver: 'race',
    group_by: ['alertname', 'node', 'setting'],
    group_wait: '1s',
    group_interval: '1s',
  },
  receivers: [{ name: 'race', webhook_configs: [{ url: 'http://127.0.0.1:9000/' }] }],
};

const RULES = {
  groups: Object.values(SETTINGS).map(({ name, interval, wait }) => ({
    name,
    interval,
    rules: [
      {
        alert: 'ProbeFailed',
        expr: `probe_success{job="${interval}"} == 0`,
        for: wait,
        labels: { setting: name },
      },
    ],
  })),
};

const prometheusConfig = (targets: readonly string[], rules: string): object => ({
  rule_files: [rules],
  alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:9093'] }] }] },
  scrape_configs: ['15s', '1s'].map((interval) => ({
    job_name: interval,
    scrape_interval: interval,
    metrics_path: '/probe',
    static_configs: [{ targets }],
    relabel_configs: [
      ...['__param_target', 'node'].map((label) => ({ source_labels: ['__address__'], target_label: label })),
      { target_label: '__address__', replacement: '127.0.0.1:9115' },
    ],
  })),
});

const serveWebhook = async (): Promise<readonly Message[]> => {
  const messages: Message[] = [];
  const server = createServer((request, response) => {
    const at = Date.now();
    void json(request).then((body) => {
      for (const { status, labels, annotations } of Webhook.parse(body).alerts) {
        const { setting: monitor = QUORATE, alertname: alert = '', node } = labels;
        if (status === 'firing')
          messages.push({ at, monitor, alert, node, description: annotations.description ?? '' });
      }
      response.end();
    });
  });
  await once(server.listen(9000, '127.0.0.1'), 'listening');
  return messages;
};

/** Resolves when all are ready. @returns their messages; the list grows */
export const startMonitors = async (
  checkout: string,
  folder: string,
  targets: readonly string[],
): Promise<readonly Message[]> => {
  const messages = await serveWebhook();
  const file = (name: string, content: object): string => {
    writeFileSync(path.join(folder, name), stringify(content, { aliasDuplicateObjects: false }));
    return name;
  };
  const run = async (ready: string, program: string, ...args: string[]): Promise<void> => {
    const log = path.join(folder, `${path.basename(program)}.log`);
    const output = openSync(log, 'w');
    const started = startProgram([program, ...args], { cwd: folder, stdio: ['ignore', output, output] });
    void started.ended.then(() => {
      throw new Error(`${program} has ended; see ${log}`);
    });
    await started.ready(`http://127.0.0.1${ready}`);
  };
  const blackbox = file('blackbox.yml', { modules: { http_2xx: { prober: 'http' } } });
  const alertmanager = file('alertmanager.yml', NOTIFY);
  const prometheus = file('prometheus.yml', prometheusConfig(targets, file('rules.yml', RULES)));
  const quorate = file('quorate.yml', {
    heartbeats: [{ name: 'race', pull: {}, static_configs: [{ targets }] }],
    notify: NOTIFY,
  });
  await run(':9115/', 'prometheus-blackbox-exporter', `--config.file=${blackbox}`);
  await run(
    ':9093/-/ready',
    'prometheus-alertmanager',
    `--config.file=${alertmanager}`,
    '--storage.path=alertmanager',
    '--cluster.listen-address=',
  );
  await run(':9090/-/ready', 'prometheus', `--config.file=${prometheus}`, '--storage.tsdb.path=prometheus');
  await run(
    ':9320/-/ready',
    process.execPath,
    path.join(checkout, 'bin/quorate.ts'),
    `--config=${quorate}`,
    '--data=quorate',
  );
  return messages;
};
