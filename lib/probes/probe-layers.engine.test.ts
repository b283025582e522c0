import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { after, test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { needsHandshake } from '#lib/model/targets/certificate.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createProber } from '#lib/systems/service/probers.ts';

let now = 0;
let logins = 0;
let token = 'first.1';
const server = createServer(({ url, method, headers }, response) => {
  if (url === '/moved') response.writeHead(301, { location: '/empty' }).end();
  else if (url === '/empty') response.writeHead(204).end();
  else if (url === '/sealed') response.writeHead(503).end('{"sealed":true,"secret":1}');
  else if (url === '/closed')
    response
      .writeHead(Number(headers['x-status'] ?? (headers.authorization === undefined ? 404 : 403)))
      .end();
  else if (url === '/login') response.end(JSON.stringify({ token, count: (logins += 1) }));
  else if (url === '/locked' && headers.authorization !== token)
    response.writeHead(401).end('etcdserver: invalid auth token');
  else response.end(JSON.stringify({ db: { status: 'DOWN', ok: false }, method, key: headers['x-key'] }));
}).listen(0, '127.0.0.1');
await once(server, 'listening');
after(() => server.close().closeAllConnections());

const probing = (settings: string, more: { tokenPath?: string } = {}) => {
  const loaded = loadConfig(
    `heartbeats: [{ name: a, pull: { ${settings} }, static_configs: [{ targets: [a] }] }]`,
    null,
  );
  const pull = loaded.ok ? loaded.config.heartbeats[0]?.pull : assert.fail(loaded.problems[0]?.message);
  assert.ok(pull?.kind === 'http' && pull.access !== undefined);
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}${pull.path}`;
  const prober = createProber(
    { ...pull, ...more, url, body: null, access: pull.access },
    {
      clock: { wall: () => now, mono: () => (now += 2) },
      connector: createConnector(),
      onReset: () => undefined,
    },
  );
  return () => new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
};

test('a heartbeat accepts 2xx, follows redirects, and names the condition that fails', async () => {
  for (const [settings, expected] of Object.entries({
    'path: /empty': 'ok',
    'path: /moved': 'ok',
    'path: /moved, status: [301]': 'ok',
    'path: /moved, follow_redirects: false': 'answered 301, expected 2xx',
    'path: /sealed': 'answered 503 (JSON, 26 bytes), expected 2xx: it is sealed',
    'body_contains: UP': 'its body lacks "UP"',
    'body_matches: "D.WN"': 'ok',
    'body_matches: "^DOWN"': 'doesn’t match ^DOWN',
    'body_json: { db.status: UP }': 'its field db.status isn’t "UP"',
    'method: PUT, http_headers: { X-Key: { values: [k] } }, body_json: { method: PUT, key: k, db.ok: false }':
      'ok',
    'max_response_time: 1ms': 'took more than 1 ms',
  })) {
    const probe = probing(settings);
    for (const { error, outcome } of [await probe(), await probe()])
      assert.equal((error ?? outcome).slice(-expected.length), expected, settings);
  }
});

test('a check that expects to be turned away is always sent as it is', async () => {
  for (const settings of [
    'status: [403], bearer_token: guest',
    'status: [401], http_headers: { X-Status: { values: ["401"] } }',
  ]) {
    const probe = probing(`path: /closed, ${settings}`);
    for (let i = 0; i < 5; i += 1) assert.equal((await probe()).error, null, settings);
  }
});

test('endpoints share a token, and renew it without a failed probe', async () => {
  const probes = [1, 2].map(() =>
    probing('path: /locked, basic_auth: { username: a, password: b }', { tokenPath: '/login' }),
  );
  for (token of ['first.1', 'first.1', 'second.2'])
    for (const { error } of await Promise.all(probes.map((probe) => probe()))) assert.equal(error, null);
  assert.equal(logins, 2);
});

test('a TLS connection is replaced after a minute, and once when a certificate expires', () => {
  const expiries = { server: 900_000, client: 100_000 };
  assert.equal(needsHandshake(5000, expiries, 90_000), false);
  assert.equal(needsHandshake(5000, expiries, 90_000, 5000), true);
  assert.equal(needsHandshake(60_000, expiries, 90_000), true);
  assert.equal(needsHandshake(5000, expiries, 102_000), true);
  assert.equal(needsHandshake(5000, expiries, 110_000), false);
});
