import { spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { expect, test } from '@playwright/test';
import { Agent, fetch } from 'undici';
import type { RequestInit } from 'undici';

import { makeCertificates } from '#bench/harness/etcd.ts';
import { freePort } from '#bench/harness/ports.ts';
import { eventually } from '#bench/harness/wait.ts';
import { readWebConfig } from '#lib/config/web-config.ts';

const TOKEN = 'hidden-0123456789-0123456789-0123456789';
const ENV = { QUORATE_DEFAULT_CANARIES: 'off', QUORATE_TOKEN: TOKEN };
const tlsWith = (keys: string): string =>
  `tls_server_config: { cert_file: own.pem, key_file: own.key, ${keys} }\n`;

let folder: string;
const file = (name: string): string => path.join(folder, name);
const ends: (() => unknown)[] = [];
test.beforeEach(() => {
  folder = mkdtempSync(path.join(tmpdir(), 'quorate-'));
});
test.afterEach(async () => {
  await Promise.all(ends.splice(0).map((end) => end()));
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});

const quorate = (line: string, env = {}) => {
  const child = spawn(
    process.execPath,
    [path.join(import.meta.dirname, '../bin/launch.js'), ...line.split(' ')],
    { cwd: folder, env: { ...process.env, ...ENV, ...env } },
  );
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.on('data', (text) => (output += String(text)));
  const ended = once(child, 'close').then(() => ({ code: child.exitCode, output }));
  const stop = () => {
    child.kill();
    return ended;
  };
  ends.push(stop);
  const logs = async (pattern: RegExp): Promise<string> => {
    await expect.poll(() => output, { timeout: 60_000 }).toMatch(pattern);
    return pattern.exec(output)?.[1] ?? '';
  };
  return { child, ended, stop, logs };
};

test('a service with Prometheus’s flags, client certificates and a JSON log', async () => {
  test.slow();
  const address = `127.0.0.1:${await freePort()}`;
  const url = `https://${address}`;
  await makeCertificates(folder);
  const allow = (name: string): void =>
    writeFileSync(
      file('web.yml'),
      `${tlsWith(`client_ca_file: ca.pem, client_auth_type: RequireAndVerifyClientCert, client_allowed_sans: [${name}]`)}http_server_config: { headers: { Strict-Transport-Security: max-age=60 } }`,
    );
  allow('127.0.0.1');
  writeFileSync(
    file('q.yml'),
    `auth: { accounts: true, tokens: [{ name: cli, scope: administer, token: !env QUORATE_TOKEN }] }
notify:
  route: { receiver: chat, group_wait: 0s }
  receivers: [{ name: chat, webhook_configs: [{ url: !env HOOK }] }]`,
  );
  const server = quorate(
    `--demo --config.file=q.yml --storage.tsdb.path=d --web.listen-address=${address} --web.config.file=web.yml --log.format=json --storage.tsdb.retention.time=3d --web.page-title=x`,
    { HOOK: `http://127.0.0.1:${await freePort()}/hidden` },
  );
  const pems = () => ({
    ca: readFileSync(file('ca.pem')),
    cert: readFileSync(file('own.pem')),
    key: readFileSync(file('own.key')),
  });
  let connect: Partial<ReturnType<typeof pems>> = pems();
  const send = (target: string, init: RequestInit = {}) =>
    fetch(`${url}${target}`, { ...init, dispatcher: new Agent({ connect }) });
  const post = (target: string, body: object, headers = {}) =>
    send(target, {
      method: 'POST',
      headers: { 'content-type': 'application/json', ...headers },
      body: JSON.stringify(body),
    });
  const headers = { authorization: `Bearer ${TOKEN}` };
  const read = async (target: string): Promise<string> => (await send(target, { headers })).text();

  const secret = await server.logs(/https:[\d./:]+\/login#([\w-]+)/);
  await eventually('it is ready', async () => (await send('/-/ready')).ok);
  const page = await send('/nodes');
  expect([page.status, page.url.split('?')[0], page.headers.get('strict-transport-security')]).toEqual([
    200,
    `${url}/login`,
    'max-age=60',
  ]);
  const account = { name: 'ops', password: 'hidden correct horse' };
  expect((await post('/api/invitations/accept', { secret, ...account })).headers.get('set-cookie')).toContain(
    'Secure',
  );
  expect((await post('/api/session', account, { origin: url })).status).toBe(200);
  expect((await post('/api/session', account, { origin: 'https://other.example' })).status).toBe(403);
  await post('/api/session', { name: 'hidden', password: 'hidden as well' });
  await server.logs(/login from 127.0.0.1 failed/);
  await post('/api/v2/alerts', [{ labels: { alertname: 'Test' } }], headers);
  await server.logs(/"thread":"data","msg":"notification to chat \(webhook\) failed/);
  expect(await read('/api/v1/status/flags')).toContain('"storage.tsdb.retention.time":"3d"');
  expect(await read('/api/v1/status/config')).toContain('token: <secret>');
  await expect.poll(() => read('/loki/api/v1/labels'), { timeout: 60_000 }).toContain('service_name');
  server.child.kill('SIGHUP');
  await server.logs(/configuration reloaded/);

  expect((await quorate(`status --url ${url}`).ended).output).toContain('NODE_EXTRA_CA_CERTS');
  const client = { NODE_EXTRA_CA_CERTS: 'ca.pem', QUORATE_CERT_FILE: 'own.pem', QUORATE_KEY_FILE: 'own.key' };
  expect(await quorate(`backup b.tar --url ${url}`, client).ended).toMatchObject({ code: 0 });

  writeFileSync(file('own.pem'), 'half written');
  await server.logs(/web configuration rejected/);
  expect((await send('/-/ready')).status).toBe(200);
  await makeCertificates(folder);
  connect = pems();
  await eventually('it has the new certificates', async () => (await send('/-/ready')).ok);
  allow('other.example');
  await eventually('our name is refused', async () => (await send('/-/ready')).status === 403);
  connect = { ca: pems().ca };
  await expect(send('/-/ready')).rejects.toThrow();

  const { code, output } = await server.stop();
  expect(code).toBe(0);
  expect(output).toMatch(
    /page-title has no effect.*is starting \(commit.*data folder: .*listens on.*shutting down: SIGTERM/s,
  );
  expect(output).not.toContain('hidden');
  for (const line of output.trimEnd().split('\n'))
    expect(Object.keys(JSON.parse(line))).toEqual(['level', 'time', 'thread', 'msg']);

  mkdirSync(file('prometheus/wal'), { recursive: true });
  for (const command of [`serve --listen ${address}`, 'restore b.tar'])
    expect((await quorate(`${command} --data prometheus`).ended).output).toContain('quorate import');
  expect(readdirSync(file('prometheus'), { recursive: true })).toEqual(['wal']);
});

test('each key of a web configuration acts or is reported', async () => {
  await makeCertificates(folder);
  const read = (text: string) => {
    writeFileSync(file('web.yml'), text);
    return readWebConfig(file('web.yml'));
  };
  for (const [text, expected] of [
    ['basic_auth_users: { a: b }', /web.yml:1:1: .*auth.accounts/],
    ['rate_limit: { interval: 1s, burst: 5 }', /reverse proxy/],
    ['tls_config: {}', /unknown key/],
    ['tls_server_config: { cert_file: own.pem, key_file: ca.key }', /its own unencrypted key/],
    ['tls_server_config: { cert_file: none, key_file: own.key }', /cert_file cannot be read/],
    [tlsWith('client_ca_file: ca.pem'), /clients aren’t checked/],
  ] as const)
    expect(() => read(text)).toThrow(expected);
  const keys =
    'cipher_suites: [TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, TLS_RSA_WITH_AES_128_CBC_SHA], curve_preferences: [CurveP256]';
  expect(read(`\uFEFF${tlsWith(keys)}http_server_config:\r\n  http2: yes\r\n`)).toMatchObject({
    tls: { context: { ciphers: 'ECDHE-ECDSA-CHACHA20-POLY1305:AES128-SHA', ecdhCurve: 'P-256' } },
    warnings: [expect.stringContaining('http2 has no effect')],
  });
  for (const text of ['', 'tls_server_config: {}', 'basic_auth_users:']) expect(read(text).tls).toBeNull();
});

test('doctor names problems with their remedies, notifies nobody and writes nothing', async () => {
  const port = await freePort();
  const requests = new Set<string | undefined>();
  const server = createServer(({ url, headers }, response) => {
    requests.add(url);
    if (url === '/targets')
      response
        .setHeader('content-type', 'application/json')
        .end(JSON.stringify([{ targets: [headers.host] }]));
    else
      response
        .writeHead(headers.authorization === `Bearer ${TOKEN}` ? 200 : 401, {
          date: new Date(Date.now() - 3_600_000).toUTCString(),
        })
        .end();
  });
  await once(server.listen(port, '127.0.0.1'), 'listening');
  ends.push(() => server.close());
  writeFileSync(
    file('q.yml'),
    `scrape_configs:
  - { job_name: app, bearer_token: !env QUORATE_TOKEN, http_sd_configs: [{ url: 'http://127.0.0.1:${port}/targets' }] }
notify:
  route: { receiver: chat }
  receivers: [{ name: chat, webhook_configs: [{ url: !env HOOK }] }]`,
  );
  const doctor = (env: object) => quorate('doctor --config q.yml --data d', env).ended;
  const good = await doctor({ HOOK: `http://127.0.0.1:${port}/hidden` });
  expect(good.output).toMatch(/ok +app.*responds.*warning +3\d{3} s ahead.*NTP.*ok +chat/s);
  const bad = await doctor({ HOOK: `http://127.0.0.1:${await freePort()}/hidden`, QUORATE_TOKEN: 'wrong' });
  expect(bad.output).toMatch(/status 401\s+→ correct basic_auth.*error +chat.*→ start the service/s);
  expect([good.code, bad.code]).toEqual([0, 1]);
  expect(good.output + bad.output).not.toContain('hidden');
  expect([...requests]).toEqual(['/targets', '/metrics']);
  expect(existsSync(file('d'))).toBe(false);
});
