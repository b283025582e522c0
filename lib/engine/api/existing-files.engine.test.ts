import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { eventually, send, startQuorate } from '../testdata/quorate.ts';
import { serve } from '../testdata/servers.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-files-'));
/** Saves a file as Windows PowerShell does with `-Encoding utf8`. */
const write = (name: string, content: string): void => {
  mkdirSync(path.dirname(path.join(folder, name)), { recursive: true });
  writeFileSync(path.join(folder, name), `\uFEFF${content.replaceAll('\n', '\r\n')}`);
};

const received: string[] = [];
const server = await serve((request, response) => {
  void text(request).then((body) => {
    received.push(`${request.url} ${request.headers.authorization} ${body}`);
    response.writeHead(200, { 'content-type': 'text/plain' }).end(request.method === 'GET' ? 'a 1\n' : 'ok');
  });
});
const { origin, port } = new URL(`http://${server.address}`);
const routing = (receiver: string): string => `templates: ['texts/*']
route: { receiver: ${receiver}, group_wait: 0s, group_by: ['...'] }
receivers:
- name: chat
  slack_configs: [{ api_url_file: url, text: '{{ template "t" . }}' }]
`;
write('am/alertmanager.yml', routing('chat'));
write('am/url', `${origin}/chat\n`);
write('am/texts/t', '{{ define "t" }}look at {{ .CommonLabels.alertname }}{{ end }}');
const TOKEN = 'sixteen-letters-or-more';
const quorate = await startQuorate({
  config: `alertmanager_config_file: ${folder}/am/alertmanager.yml
watchdogs: [{ name: backup, token: ${TOKEN}, period: 1h }]
scrape_configs:
- job_name: a
  scrape_interval: 1s
  scrape_timeout: 0s
  proxy_url: ''
  basic_auth: { username: u, password_file: ${folder}/password }
  static_configs:
  - targets: [
  ':${port}', 'odd:99999'
  ]#both
`,
});
after(async () => {
  await quorate.stop();
  await server.stop();
  rmSync(folder, { recursive: true });
});

const get = async (address: string): Promise<string> => (await send(`GET ${address}`)).text();
const shows = (address: string, part: string) =>
  eventually(part, async () => (await get(address)).includes(part));
const arrives = (part: string) => eventually(part, async () => received.some((each) => each.includes(part)));

test('a target is down until its password file exists, and an odd one costs only itself', async () => {
  await shows('/api/v1/targets', 'password doesn’t exist');
  assert.ok(!received.some((each) => each.startsWith('/metrics')));
  write('password', 'p\n');
  await arrives(`/metrics Basic ${btoa('u:p')}`);
  await shows('/api/v1/targets', `"instance":":${port}"`);
  await shows('/api/v1/status/config', 'odd:99999');
});

test('an alertmanager.yml notifies with its own files, and a mistake in it has its place', async () => {
  await send('POST /api/v2/alerts', { body: [{ labels: { alertname: 'Disk' } }] });
  await arrives('look at Disk');
  write('am/alertmanager.yml', routing('nobody'));
  await shows('/api/events', 'alertmanager.yml:2:10: no receiver is called nobody');
});

test('a PrometheusRule is imported, and a text without rules is refused', async () => {
  const post = (yaml: string) => send('POST /api/rules/yaml', { body: { yaml } });
  const head = 'apiVersion: monitoring.coreos.com/v1\nkind: PrometheusRule\n';
  assert.match(
    await (await post(`${head}spec: { groups: [{ name: g, rules: [{ alert: Late, expr: late }] }] }`)).text(),
    /Late/,
  );
  for (const yaml of [`${head}spec: {}`, 'groups: [{ name: g }]', 'apiVersion: 1']) {
    const response = await post(yaml);
    assert.equal(response.status, 400);
    assert.match(await response.text(), /no rules found/);
  }
});

test('lines by Loki’s API that differ only in the number of their level have their own levels', async () => {
  const values = [30, 50].map((level) => [`${Date.now() - 1000}000000`, `{"level":${level},"msg":"done"}`]);
  await send('POST /loki/api/v1/push', { body: { streams: [{ stream: { app: 'pino' }, values }] } });
  const found = await get(
    `/loki/api/v1/query_range?query=${encodeURIComponent('{app="pino"} | detected_level="error"')}`,
  );
  assert.deepEqual(found.match(/(?<=level\\":)\d+/g), ['50']);
});

test('a ping with status=down is a failure', async () => {
  await send(`GET /api/ping/${TOKEN}?status=down&msg=full`);
  await shows('/api/watchdogs', '"failed"');
});

test('check-config reads the files that a configuration names, and needs no secrets', () => {
  write('ci/alertmanager.yml', routing('chat'));
  write('ci/rules.yml', 'groups:\n- { name: g, rules: [{ alert: A, expr: up + }] }');
  write('ci/hosts.yml', '- { targets: [a], label: {} }');
  write(
    'ci/prometheus.yml',
    `rule_files: [rules.yml, gone.yml]
alertmanager_config_file: alertmanager.yml
alerting: { alertmanagers: [{ static_configs: [{ targets: [old] }] }] }
scrape_configs: [{ job_name: a, file_sd_configs: [{ files: [hosts.yml] }], dns_sd_configs: [{ names: [a], type: A }] }]`,
  );
  const files = ['prometheus', 'alertmanager'].map((name) => `${folder}/ci/${name}.yml`);
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['bin/quorate.ts', 'check-config', ...files],
    { encoding: 'utf8' },
  );
  assert.equal(status, 1);
  assert.match(stdout, /^\S+alertmanager\.yml is valid .* 1 receiver\.\n$/);
  for (const part of [
    /rules\.yml:2:\d+: could not parse/,
    /gone\.yml: file not found/,
    /hosts\.yml:1: unknown key label/,
    /add port/,
    /warning: .*notified twice/,
  ])
    assert.match(stderr, part);
});
