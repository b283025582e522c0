import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';

import { startAlertmanager } from '#bench/harness/alertmanager.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startPostgres } from '#bench/harness/postgres.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

/**
 * Compares with Alertmanager who is notified after a receiver is edited, and how long a critical alert waits behind
 * warnings. With a built checkout of a release as its argument, it also upgrades from that while an alert fires.
 */

const SLOW_MS = 1000;
const QUIET_MS = 5000;

let requests: { readonly to: string; readonly body: string; readonly at: number }[] = [];
const server = await serve((request, response) => {
  const to = request.url?.slice(1) ?? '';
  text(request).then(
    (body) => {
      requests.push({ to, body, at: performance.now() });
      setTimeout(() => response.end('ok'), to === 'slow' ? SLOW_MS : 0);
    },
    () => undefined, // the sender was stopped
  );
});
const urlOf = (name: string): string => `http://${server.address}/${name}`;
const SLACK = { slack_configs: [{ api_url: urlOf('slack'), channel: '#ops' }] };
const PAGER = { pagerduty_configs: [{ url: urlOf('pagerduty'), routing_key: 'key' }] };
const WEBHOOK = { webhook_configs: [{ url: urlOf('webhook') }] };

const notifyOf = (integrations: object, interval = '1s'): object => ({
  route: {
    receiver: 'nobody',
    group_by: ['...'],
    group_wait: '0s',
    group_interval: interval,
    routes: [{ matchers: ['alertname="Test"'], receiver: 'ops' }],
  },
  receivers: [{ name: 'nobody' }, { name: 'ops', ...integrations }],
});

interface Notifier {
  readonly url: string;
  write(notify: object): Promise<void>;
  stop(): Promise<unknown>;
}
type Start = (notify: object) => Promise<Notifier>;

const alertmanager: Start = async (notify) => {
  const started = await startAlertmanager(notify);
  return {
    ...started,
    write: (next) => writeFile(`${started.folder}/alertmanager.yml`, JSON.stringify(next)),
  };
};
const quorate: Start = async (notify) => {
  const started = await startProduct({ config: JSON.stringify({ notify }) });
  return {
    ...started,
    write: (next) => writeFile(`${started.dataDir}/quorate.yml`, JSON.stringify({ notify: next })),
  };
};

const post = async (url: string, severity: string, count = 1): Promise<void> => {
  const alerts = Array.from({ length: count }, (_, i) => ({
    labels: { alertname: 'Test', severity, n: String(i) },
  }));
  const headers = { 'content-type': 'application/json' };
  const { ok, status } = await fetch(`${url}/api/v2/alerts`, {
    method: 'POST',
    headers,
    body: JSON.stringify(alerts),
  });
  if (!ok) throw new Error(`${url} answered ${status}`);
};

const notifiedAfter = async (start: Start, edited: object): Promise<string> => {
  const notifier = await start(notifyOf(SLACK));
  requests = [];
  await post(notifier.url, 'critical');
  await sleep(2000);
  await notifier.write(notifyOf(edited));
  await fetch(`${notifier.url}/-/reload`, { method: 'POST' });
  await sleep(QUIET_MS);
  await notifier.stop();
  return requests.map(({ to }) => to).join(', ');
};

const criticalAfterMs = async (start: Start, warnings: number): Promise<number> => {
  const notifier = await start(notifyOf({ webhook_configs: [{ url: urlOf('slow') }] }, '5m'));
  requests = [];
  await post(notifier.url, 'warning', warnings);
  await sleep(3000);
  const postedAt = performance.now();
  await post(notifier.url, 'critical');
  const { at } = await eventually('the critical alert', () =>
    requests.find(({ body }) => body.includes('critical')),
  );
  await notifier.stop();
  return Math.round(at - postedAt);
};

/** What PagerDuty gets from a release, from this version while the alert still fires, and when it ends. */
const upgrade = async (checkout: string, storage: object): Promise<string> => {
  const dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-upgrade-'));
  const rule = (expr: string): Promise<void> =>
    writeFile(
      `${dataDir}/rules.yml`,
      `groups: [{ name: a, interval: 1s, rules: [{ alert: Test, expr: '${expr}' }] }]`,
    );
  const config = JSON.stringify({
    storage,
    rule_files: ['rules.yml'],
    notify: notifyOf({ ...WEBHOOK, ...PAGER }),
  });
  const options = { dataDir, config, port: await freePort() };
  const keys: string[] = [];
  const seen = async (): Promise<string> => {
    await sleep(3 * QUIET_MS);
    const events = requests.splice(0).flatMap(({ to, body }) => {
      if (to !== 'pagerduty') return [];
      const key = /"dedup_key":"(\w+)"/.exec(body)?.[1] ?? '';
      keys.push(key);
      return `${/"event_action":"(\w+)"/.exec(body)?.[1]} ${keys.indexOf(key) + 1}`;
    });
    return events.join(', ') || 'nothing';
  };
  requests = [];
  await rule('vector(1)');
  const release = await startProduct({
    ...options,
    command: [path.join(checkout, 'bin/quorate.ts'), 'serve'],
  });
  const before = await seen();
  await release.stop();
  const current = await startProduct(options);
  const during = await seen();
  await rule('vector(1) > 1');
  const atEnd = await seen();
  await current.stop();
  await rm(dataDir, { recursive: true });
  return [before, during, atEnd].join('; ');
};

const print = (isMet: boolean, ...cells: string[]): void => {
  console.log(`| ${cells.join(' | ')} |`);
  if (!isMet) process.exitCode = 1;
};

console.log('| case | Alertmanager | Quorate |\n| --- | --- | --- |');
for (const [name, edited] of Object.entries({
  'Slack is replaced by PagerDuty': PAGER,
  'a webhook is added': { ...SLACK, ...WEBHOOK },
})) {
  const theirs = await notifiedAfter(alertmanager, edited);
  const ours = await notifiedAfter(quorate, edited);
  print(ours === theirs, name, theirs, ours);
}
for (const warnings of [60, 1000]) {
  const theirs = await criticalAfterMs(alertmanager, warnings);
  const ours = await criticalAfterMs(quorate, warnings);
  print(ours <= theirs + 1000, `a critical alert behind ${warnings} warnings`, `${theirs} ms`, `${ours} ms`);
}
const [checkout] = process.argv.slice(2);
if (checkout !== undefined) {
  const postgres = await startPostgres();
  const { url } = await postgres.createDatabase();
  for (const [name, storage] of Object.entries({ 'a folder': {}, PostgreSQL: { postgres: { url } } })) {
    const events = await upgrade(checkout, storage);
    print(events === 'trigger 1; nothing; resolve 1', `an upgrade with ${name}`, '', events);
  }
  postgres.remove();
}
await server.stop();
