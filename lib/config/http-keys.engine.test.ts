import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { problemText } from './problem.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-http-keys-'));
after(() => rmSync(folder, { recursive: true, force: true }));
writeFileSync(path.join(folder, 'secret'), 'hush\n');

const load = (job: string) =>
  loadConfig(
    `scrape_configs:\n  - job_name: a\n${job.replaceAll(/^/gm, '    ')}\n`,
    path.join(folder, 'p.yml'),
  );
const httpOf = (job: string) => {
  const loaded = load(job);
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.problems.map(problemText).join('\n'));
  assert.deepEqual(loaded.warnings, []);
  return loaded.config.scrapes[0]?.access.http ?? assert.fail();
};
const problemsOf = (job: string): string => {
  const loaded = load(job);
  return loaded.ok ? '' : loaded.problems.map(problemText).join('\n');
};

test('redirects are followed unless the job forbids it', () => {
  assert.deepEqual(httpOf('scheme: http'), {
    followRedirects: true,
    headers: {},
    proxy: null,
    oauth2: null,
  });
  assert.equal(httpOf('follow_redirects: false').followRedirects, false);
});

test('headers, proxy and client credentials have their secrets from files', () => {
  const { headers, proxy, oauth2 } = httpOf(`
http_headers:
  X-Tenant: { values: [a], secrets: [b], files: [secret] }
proxy_url: http://proxy.example:3128
no_proxy: 10.0.0.0/8
proxy_connect_header: { X-Zone: [c] }
oauth2:
  client_id: q
  client_secret_file: secret
  token_url: https://login.example/token
  scopes: [metrics]
  endpoint_params: { audience: node }
  tls_config: { insecure_skip_verify: true }`);
  assert.deepEqual(headers, { 'X-Tenant': 'a, b, hush' });
  const url = 'http://proxy.example:3128';
  assert.deepEqual(proxy, { http: url, https: url, except: '10.0.0.0/8', headers: { 'X-Zone': 'c' } });
  assert.deepEqual(
    [oauth2?.clientSecret, oauth2?.access.tls?.insecure, oauth2?.access.http?.proxy],
    ['hush', true, null],
  );
});

test('a proxy can come from the environment', (t) => {
  const before = process.env.HTTPS_PROXY;
  t.after(() => {
    if (before === undefined) delete process.env.HTTPS_PROXY;
    else process.env.HTTPS_PROXY = before;
  });
  process.env.HTTPS_PROXY = 'http://proxy.example:1';
  assert.equal(httpOf('proxy_from_environment: true').proxy?.https, 'http://proxy.example:1');
});

test('settings that contradict each other or are forbidden have their line', () => {
  const oauth2 = 'oauth2: { client_id: q, client_secret: s, token_url: "https://login.example/" }';
  assert.match(
    problemsOf(`bearer_token: t\n${oauth2}`),
    /p\.yml:4:5: give oauth2 or other credentials, not both/,
  );
  assert.match(problemsOf('no_proxy: a'), /:3:5: no_proxy needs proxy_url/);
  assert.match(
    problemsOf('proxy_from_environment: true\nproxy_url: http://p:1'),
    /:4:5: give proxy_url or proxy_from_environment, not both/,
  );
  assert.match(problemsOf('http_headers: { Host: { values: [a] } }'), /:3:\d+: .*this header can’t be set/);
  assert.match(problemsOf('proxy_url: ftp://p'), /isn’t the URL of a proxy/);
});

test('settings without effect are one warning each with their line, also inside of other blocks', () => {
  const loaded = loadConfig(
    `scrape_configs:
  - job_name: a
    enable_http2: true
    http_sd_configs: [{ url: "http://sd.example", enable_http2: true }]
    kubernetes_sd_configs:
      - role: pod
        http_headers: { X-Team: { values: [a] } }
        tls_config: { min_version: TLS13 }
  - { job_name: b, enable_http2: true }
remote_write:
  - { url: "http://far.example", queue_config: { capacity: 10 } }
storage:
  retention: { time: 1d }
  tsdb: { retention: { time: 2d } }
`,
    'q.yml',
  );
  assert.ok(loaded.ok);
  assert.deepEqual(
    loaded.warnings.map(({ line, message }) => `${line} ${message.split(' ')[0]}`),
    ['3 enable_http2', '4 enable_http2', '7 http_headers', '8 min_version', '11 capacity', '14 retention'],
  );
});
