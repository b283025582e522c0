import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { connect } from 'node:net';
import path from 'node:path';
import { text } from 'node:stream/consumers';
import { after, test } from 'node:test';

import { freePort } from '#bench/harness/ports.ts';
import { respondToApi } from '#lib/engine/api/listener.ts';
import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { superviseHttpServer } from '#lib/http/server.ts';

const [port, pushPort] = [await freePort(), await freePort()];
const CONFIG = `
self: { external_url: 'http://quorate.example', canary: [] }
embed: { allowed_origins: ['https://wiki.example'], allow_unsigned: true }
heartbeats: [{ name: batch, push: {} }]
listen_push: { http: ['127.0.0.1:${pushPort}'] }
`;
const quorate = await startQuorate({ config: CONFIG });
const server = createServer((request, response) => void respondToApi(request, response));
superviseHttpServer(server);
await once(server.listen(port, '127.0.0.1'), 'listening');
after(async () => {
  server.close();
  await quorate.stop();
});

/** Headers, and what else differs from a local request. */
type Way = Readonly<Record<string, string | undefined>>;

const ask = async (line: string, { version = '1.1', to = String(port), ...headers }: Way = {}, body = {}) => {
  const sent = line.startsWith('POST') ? JSON.stringify(body) : '';
  const all = {
    host: `127.0.0.1:${to}`,
    connection: 'close',
    'content-type': 'application/json',
    'content-length': sent.length,
    ...headers,
  };
  const socket = connect(Number(to), '127.0.0.1');
  const head = Object.entries(all).map(([name, value]) => `${name}: ${value}\r\n`);
  socket.write(`${line} HTTP/${version}\r\n${head.join('')}\r\n${sent}`);
  const response = await text(socket);
  return { status: Number(response.split(' ')[1]), response };
};

const CLIENT = { 'X-Forwarded-For': '203.0.113.9' };
const PROXIES: Way[] = [
  CLIENT,
  { 'X-Forwarded-For': '127.0.0.1' },
  { Forwarded: 'for=203.0.113.9' },
  { 'X-Real-IP': '203.0.113.9' },
  { 'X-Forwarded-Proto': 'https' },
  { host: 'quorate.example' },
  { version: '1.0' },
];
const SILENCE = { matchers: ['severity="critical"'], createdBy: 'x', comment: '', forMs: 60_000 };
const GUARDED: [string, object?][] = [
  ['GET /api/clusters'],
  ['GET /api/v1/query?query=1'],
  ['GET /metrics'],
  ['POST /api/silences', SILENCE],
  ['POST /api/heartbeats/worker-1'],
  ['GET /embed/alerts/data'],
];
const WIKI = { origin: 'https://wiki.example' };
const statuses = (way: Way) =>
  Promise.all(
    GUARDED.map(async ([line, body]) => {
      const { status } = await ask(line, line.includes('/embed/') ? { ...way, ...WIKI } : way, body);
      return status < 300 ? 'ok' : status;
    }),
  );
const ALL_OK = GUARDED.map(() => 'ok');
const pushLogs = (way: Way) => ask('POST /v1/logs', { ...way, to: String(pushPort) }, { resourceLogs: [] });

test('a forwarded request needs a login, and can get one; a local one needs none', async (t) => {
  const { mock } = t.mock.method(console, 'log', () => undefined);
  assert.deepEqual(await statuses({}), ALL_OK);
  for (const way of PROXIES)
    assert.deepEqual(await statuses(way), [401, 401, 401, 401, 401, 403], JSON.stringify(way));
  assert.match((await ask('GET /api/clusters', CLIENT)).response, /through a proxy.*auth\.accounts: false/);
  assert.equal((await ask('GET /-/healthy', CLIENT)).status, 200);

  await eventually(
    'the push port is open',
    async () => (await pushLogs({}).catch(() => null))?.status === 200,
  );
  assert.match((await pushLogs(CLIENT)).response, /^HTTP\/1\.1 401[^]*through a proxy/);

  const secret = /login#(\S+)/.exec(mock.calls.map((call) => call.arguments).join(' '))?.[1];
  const first = { secret, name: 'ada', password: 'correct horse battery' };
  const { response } = await ask('POST /api/invitations/accept', CLIENT, first);
  const cookie = /set-cookie: ([^;]+)/i.exec(response)?.[1];
  assert.equal((await ask('POST /api/silences', { ...CLIENT, cookie }, SILENCE)).status, 201);
  const made = await ask('POST /api/tokens', { ...CLIENT, cookie }, { name: 'b', scope: 'ingest', days: 1 });
  const authorization = `Bearer ${/quorate_[\w-]+/.exec(made.response)?.[0]}`;
  assert.ok((await ask('POST /api/heartbeats/worker-1', { ...CLIENT, authorization })).status < 300);
  assert.equal((await ask('GET /api/users')).status, 403, 'others on this machine can’t make accounts');
});

test('with auth.accounts: false, whoever has passed the proxy may do everything but take the secrets', async () => {
  await writeFile(path.join(quorate.folder, 'quorate.yml'), `${CONFIG}auth: { accounts: false }`);
  assert.ok((await send('POST /-/reload')).ok);
  for (const way of PROXIES) {
    assert.deepEqual(await statuses(way), ALL_OK, JSON.stringify(way));
    assert.equal((await ask('POST /api/backup', way)).status, 403);
  }
});
