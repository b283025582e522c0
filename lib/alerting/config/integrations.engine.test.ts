import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { receiverTypeOf } from '../receivers/registry.ts';
import { silentRoutes } from '../receivers/service/file-receivers.ts';
import { firing } from '../receivers/testdata/vendor.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-receivers-'));
after(() => rmSync(folder, { recursive: true, force: true }));
const FILE = path.join(folder, 'q.yml');

const load = (notify: string) =>
  loadConfig(`notify:\n  ${notify.trimStart().replaceAll('\n', '\n  ')}`, FILE);

/** The shape of a real alertmanager.yml: secrets in `global` and in files, templates, keys that we don't know yet. */
const ALERTMANAGER = `
global:
  resolve_timeout: 5m
  slack_api_url: https://hooks.slack.com/services/T0/B0/GLOBAL
  telegram_api_url: https://telegram.example
route: { receiver: ops }
receivers:
  - name: ops
    slack_configs:
      - channel: '#alerts'
        send_resolved: true
        title: '{{ template "slack.company.title" . }}'
        text: '{{ range .Alerts }}{{ .Annotations.description }}{{ end }}'
        update_message: true
      - api_url_file: slack-url
    discord_configs: [{ webhook_url: https://discord.com/api/webhooks/1/X }]
    msteamsv2_configs: [{ webhook_url: https://prod-1.logic.azure.com/workflows/X, title: Alert }]
    telegram_configs: [{ bot_token: '1:A', chat_id: -1001234567890, parse_mode: '' }]
    pagerduty_configs:
      - routing_key: R0
        severity: '{{ .CommonLabels.severity }}'
        details: { team: kv }
        http_config: { bearer_token: t }
      - service_key: S0
    webhook_configs: [{ url: http://127.0.0.1:8080/hook, max_alerts: 5 }]
`;

test('loads the receivers of an alertmanager.yml', () => {
  writeFileSync(path.join(folder, 'slack-url'), 'https://hooks.slack.com/services/T0/B0/FILE\n');
  const loaded = load(ALERTMANAGER);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const [ops] = loaded.config.notify?.receivers ?? [];
  assert.deepEqual(
    ops?.integrations.map(({ kind, sendResolved, settings }) => [
      kind,
      sendResolved,
      settings.url ?? settings.api_url ?? settings.webhook_url,
    ]),
    [
      ['webhook', true, 'http://127.0.0.1:8080/hook'],
      ['slack', true, 'https://hooks.slack.com/services/T0/B0/GLOBAL'],
      ['slack', true, 'https://hooks.slack.com/services/T0/B0/FILE'],
      ['discord', true, 'https://discord.com/api/webhooks/1/X'],
      ['msteams', true, 'https://prod-1.logic.azure.com/workflows/X'],
      ['telegram', true, 'https://telegram.example'],
      ['pagerduty', true, 'https://events.pagerduty.com/v2/enqueue'],
      ['pagerduty', true, 'https://events.pagerduty.com/v2/enqueue'],
    ],
  );
  assert.deepEqual(
    ops?.integrations
      .map(({ maxAlerts, authorization }) => [maxAlerts, authorization])
      .filter(([a, b]) => a || b),
    [
      [5, null],
      [0, 'Bearer t'],
    ],
  );
  assert.deepEqual(loaded.files, [path.join(folder, 'slack-url')], 'a new URL in the file takes effect');
  assert.deepEqual(
    loaded.warnings.map(({ line, message }) => `${line} ${message}`),
    [
      '14 update_message is a setting of Alertmanager that has no effect here yet',
      '12 this template doesn’t work here, so messages have their default text: template "slack.company.title" not defined',
    ],
  );
});

test('reports invalid settings with their line, and never repeats them', () => {
  const problemsOf = (receiver: string): string[] => {
    const loaded = load(`
route: { receiver: ops }
receivers:
  - name: ops
    ${receiver}
`);
    assert.ok(!loaded.ok, receiver);
    return loaded.problems.map(({ line, message }) => `${line} ${message}`);
  };
  const [url = '', ...others] = problemsOf('slack_configs: [{ api_url: hush }]');
  assert.match(url, /^5 notify\.receivers\[0\]\.slack_configs\[0\]\.api_url: isn’t a valid URL/);
  assert.deepEqual(others, []);
  assert.match(problemsOf('slack_configs: [{ chanel: x }]')[0] ?? '', /^5 unknown key chanel/);
  assert.match(problemsOf('telegram_configs: [{ chat_id: 1 }]')[0] ?? '', /^5 .*\.bot_token: /);
  assert.match(
    problemsOf('discord_configs: [{ webhook_url_file: gone }]')[0] ?? '',
    /^5 webhook_url_file cannot be read/,
  );
});

test('texts can call the templates of files, which are followed', () => {
  writeFileSync(
    path.join(folder, 'company.tmpl'),
    `Comments outside aren't part of a message.
{{ define "company.title" }}{{ .Status | toUpper }}: {{ template "company.names" . }}{{ end }}
{{ define "company.names" }}{{ range .Alerts }}{{ .Labels.alertname }} {{ end }}{{ end }}
`,
  );
  writeFileSync(path.join(folder, 'broken.tmpl'), '{{ define "x" }}');
  const loaded = load(`
templates: ['*.tmpl']
route: { receiver: ops }
receivers:
  - name: ops
    slack_configs: [{ api_url: 'http://127.0.0.1:1/', title: '{{ template "company.title" . }}!', text: plain }]
`);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  const [integration] = loaded.config.notify?.receivers[0]?.integrations ?? [];
  const request = receiverTypeOf('slack').request(integration?.settings, firing, 0);
  assert.ok('body' in request);
  assert.partialDeepStrictEqual(request.body, {
    attachments: [{ title: 'FIRING: NodeDown DiskFull !', text: 'plain' }],
  });
  assert.deepEqual(
    loaded.files.map((file) => path.basename(file)),
    ['broken.tmpl', 'company.tmpl'],
  );
  assert.match(
    loaded.warnings.map(({ message }) => message).join(),
    /broken.tmpl is left out: .*unexpected EOF/,
  );
});

test('a route to a receiver that lost its entries loads but fails the check; one to an empty receiver passes', () => {
  for (const [entries, leftOut] of [
    ['sns_configs: [{ topic_arn: a }]', ['sns_configs']],
    ['sns_configs: []', []],
  ] as const) {
    const loaded = load(`
route: { receiver: 'null', routes: [{ receiver: pager, matchers: [a=b] }] }
receivers: [{ name: 'null' }, { name: unused, jira_configs: [{}] }, { name: pager, ${entries} }]
`);
    assert.ok(loaded.ok);
    assert.deepEqual(silentRoutes(loaded.config.notify), [
      { receiver: 'null', matchers: [], leftOut: [] },
      { receiver: 'pager', matchers: ['a="b"'], leftOut },
    ]);
    writeFileSync(FILE, loaded.text);
    const command = path.join(import.meta.dirname, '../../../bin/quorate.ts');
    const { status, stderr } = spawnSync(process.execPath, [command, 'check-config', FILE], {
      encoding: 'utf8',
    });
    assert.deepEqual(
      [status, /:2:\d+: this route notifies nobody/.test(stderr)],
      leftOut.length > 0 ? [1, true] : [0, false],
      stderr,
    );
  }
});

test('a setting that doesn’t act is reported, and fails the check if messages depend on it', () => {
  const url = 'http://127.0.0.1:1/';
  for (const [entries, says, failsCheck, more = ''] of [
    ['', /^tracing is a setting/, undefined, 'tracing: { endpoint: localhost:4317 }'],
    ['', /^enable_http2 is/, undefined, 'global: { http_config: { enable_http2: false } }'],
    ['labels: { a: b }', /^labels is/, undefined],
    ['pagerduty_configs: [{ service_key: s, class: c }]', /^class has no effect/, undefined],
    ['pagerduty_configs: [{ service_key: s, routing_key: r }]', /^service_key has no effect/, undefined],
    ['pagerduty_configs: [{ routing_key: r, links: [{ url: u }] }]', /^unknown key url/, undefined],
    ['pagerduty_configs: [{ service_key_file: gone }]', /^this route notifies nobody/, true],
    ["pagerduty_configs: [{ routing_key: '{{ .Nope }}' }]", /^the template in routing_key/, true],
    [
      `webhook_configs: [{ url: ${url}, http_config: { tls_config: { ca_file: gone } } }]`,
      /^ca_file cannot/,
      true,
    ],
  ] as const) {
    const loaded = load(`route: { receiver: a }\nreceivers: [{ name: a, ${entries} }]\n${more}`);
    assert.ok(loaded.ok, JSON.stringify(loaded));
    assert.match(loaded.warnings.at(-1)?.message ?? '', says);
    assert.equal(loaded.warnings.at(-1)?.failsCheck, failsCheck, entries);
  }
});

test('a wrong entry makes the file invalid', () => {
  assert.ok(!load('route: { receiver: ops }\nreceivers: [{ name: ops, webex_configs: [{}] }]').ok);
});

test('a chat is told of ends by default, unless it has texts of its own or is in an alertmanager.yml', () => {
  const api_url = 'http://127.0.0.1:1/';
  const notify = {
    route: { receiver: 'a' },
    receivers: [{ name: 'a', slack_configs: [{ api_url }, { api_url, text: 'Down!' }] }],
  };
  writeFileSync(path.join(folder, 'ends.yml'), JSON.stringify(notify));
  const told = [{ notify }, { alertmanager_config_file: 'ends.yml' }].map((config) => {
    const loaded = loadConfig(JSON.stringify(config), path.join(folder, 'quorate.yml'));
    return (
      loaded.ok && loaded.config.notify?.receivers[0]?.integrations.map(({ sendResolved }) => sendResolved)
    );
  });
  assert.deepEqual(told, [
    [true, false],
    [false, false],
  ]);
});
