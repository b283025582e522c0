import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import path from 'node:path';
import { after, test } from 'node:test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { startDestinations } from '#lib/alerting/receivers/testdata/destinations.ts';
import { startPushService } from '#lib/alerting/receivers/testdata/push-service.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import { serveDns } from '#lib/probes/testdata/dns-server.ts';
import { serveGrpc } from '#lib/probes/testdata/grpc-server.ts';
import { DIST } from '#lib/runtime/installation.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { startKafkaNode } from '#lib/systems/kafka/testdata/kafka-node.ts';
import { serveMongodb } from '#lib/systems/mongodb/testdata/server.ts';
import { GALERA_STATUS, serveMysql } from '#lib/systems/mysql/testdata/server.ts';
import { serveNats } from '#lib/systems/nats/testdata/server.ts';
import { servePrimary } from '#lib/systems/postgresql/testdata/scripted-primary.ts';
import { serveAmqp } from '#lib/systems/rabbitmq/testdata/server.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';
import { serveSerf } from '#lib/systems/serf/testdata/agent.ts';
import { listen, record, serveHttp, SERVERS } from '#lib/systems/testdata/login-servers.ts';

/** Makes the build use each library that it loads lazily, which may behave differently there than in the sources. */

const mysql = await serveMysql(GALERA_STATUS);
const kafka = await startKafkaNode({ role: 'broker', brokers: [{ id: 1, host: '127.0.0.1', port: 1 }] });
const mongodb = await serveMongodb(() => ({ ok: 1, setName: 'a', me: 'a:1', isWritablePrimary: true }));
const serf = await serveSerf((command) =>
  command === 'handshake' ? [] : [{ agent: { name: Buffer.from('a') }, Members: [] }],
);
const redisWrites: string[] = [];
const redis = await listen((socket) =>
  socket.once('data', (text) => {
    if (text.includes('SET ')) redisWrites.push(text.toString());
    const slots = `*1\r\n*3\r\n:0\r\n:16383\r\n*2\r\n$9\r\n127.0.0.1\r\n:${socket.localPort}\r\n`;
    socket.end(text.includes('SLOTS') ? slots : '+OK\r\n');
  }),
);
const kubernetesPaths: string[] = [];
const kubernetes = await serveHttp((address) => {
  kubernetesPaths.push(address);
  return [403];
});

/** For each protocol, a system that uses it. */
const MEMBERS = {
  ceph: { system: 'ceph', port: await SERVERS.ceph() },
  kafka: { system: 'kafka', port: kafka.port },
  mongodb: { system: 'mongodb', port: mongodb.port },
  mysql: { system: 'galera', port: mysql.port, basic_auth: { username: 'quorate', password: 'secret' } },
  postgresql: { system: 'postgresql', port: await servePrimary() },
  redis: { system: 'redis-cluster', port: redis, write_check: {} },
  serf: { system: 'serf', port: serf },
};
const grpc = await serveGrpc();
const dns = await serveDns([{ type: 'A', name: 'shop.example.org', data: '127.0.0.1' }]);
const CHECKS = [
  { name: 'grpc', grpc: {}, static_configs: [{ targets: [grpc.address] }] },
  { name: 'dns', dns: { name: 'shop.example.org' }, static_configs: [{ targets: [dns.address] }] },
];

const http = await SERVERS.http();
const group = await serveMysql({}, (sql) =>
  sql.includes('MEMBER_STATE')
    ? ['a', 'ONLINE', 'PRIMARY']
    : sql.includes('@@server_uuid')
      ? ['a', 'g']
      : undefined,
);
const login = { basic_auth: { username: 'quorate', password: 'secret' } };
const writingTo = (port: number) => ({ write_check: { address: `127.0.0.1:${port}`, ...login } });
/** The systems whose client checks load a library. */
const WRITERS = {
  galera: { system: 'galera', port: mysql.port, ...login, ...writingTo(mysql.port) },
  group: { system: 'mysql-group-replication', port: group.port, ...login, ...writingTo(group.port) },
  nats: { system: 'nats', port: http, ...writingTo((await serveNats()).port) },
  rabbitmq: {
    system: 'rabbitmq',
    port: await listen((socket) => socket.destroy()),
    ...writingTo((await serveAmqp()).port),
  },
};

const clusters = Object.entries({ ...MEMBERS, ...WRITERS }).map(([name, { port, ...keys }]) => ({
  name,
  members: [{ address: `127.0.0.1:${port}` }],
  ...keys,
}));
const job = {
  job_name: 'services',
  kubernetes_sd_configs: [{ role: 'service', api_server: `http://127.0.0.1:${kubernetes}` }],
};
const guarded = await startDestinations();
const oauth2 = { client_id: 'quorate', client_secret: 'secret', token_url: `${guarded.http}/token` };
const withToken = {
  name: 'token',
  pull: { oauth2 },
  static_configs: [{ targets: [`${guarded.http}/health`] }],
};
const product = await startProduct({
  config: JSON.stringify({ clusters, heartbeats: [...CHECKS, withToken], scrape_configs: [job] }),
});
after(async () => {
  await product.stop();
  for (const stop of [mysql.close, group.close, grpc.stop, dns.stop, guarded.stop]) stop();
});

const protocols = SYSTEMS.flatMap(({ endpoints }) =>
  Object.values(endpoints).flatMap((endpoint) => ('protocol' in endpoint ? endpoint.protocol : [])),
);
for (const name of new Set([...protocols, ...CHECKS.map((check) => check.name)]))
  test(`the built product speaks ${name}`, async () => {
    await eventually(`the member is read by ${name}`, async () => {
      const [member] = (await product.get<ClusterDto>(`/api/clusters/${name}`)).members;
      assert.deepEqual([member?.state, member?.readError], ['up', null]);
      return true;
    });
  });

for (const [name, { system }] of Object.entries(WRITERS))
  test(`the built product writes to ${system}`, async () => {
    // The first write may be sent before anything is known about the server.
    const times = new Set<unknown>();
    await eventually('two writes are confirmed', async () => {
      const { basis } = await product.get<ClusterDto>(`/api/clusters/${name}`);
      assert.equal(basis?.kind, 'written');
      return times.add(basis?.durationMs).size > 1;
    });
  });

/** Runs a command of the package. @returns all its output */
const quorate = (...args: string[]): Promise<string> =>
  new Promise((resolve) => {
    const env = { ...process.env, QUORATE_DEFAULT_CANARIES: 'off' };
    execFile(process.execPath, [path.join(DIST, 'quorate.js'), ...args], { env }, (_error, out, errors) =>
      resolve(out + errors),
    );
  });

test('cluster-key-slot: it writes to a shard of Redis', async () => {
  assert.match(
    await eventually('a key is written', () => redisWrites[0]),
    /^SET quorate:write-check:\{\d+\} /,
  );
});

test('undici: it asks the Kubernetes API for services', async () => {
  assert.match(await eventually('the API is asked', () => kubernetesPaths[0]), /^\/api\/v1/);
});

test('next, d3-scale and @resvg/resvg-js: it shows a chart as a page and as an image', async () => {
  const embed = await product.change<NewSnippetDto>('POST /api/embeds', {
    panel: 'chart',
    query: 'vector(1)',
  });
  assert.match(await (await fetch(product.url + embed.path)).text(), /data-testid="panel"/);
  const image = await fetch(product.url + embed.path.replace('?', '/image?'));
  assert.equal(image.status, 200);
  assert.equal(Buffer.from(await image.arrayBuffer()).toString('latin1', 1, 4), 'PNG');
});

test('web-push: it sends a message that a browser can decrypt', async (t) => {
  const { publicKey } = await product.get<{ publicKey: string }>('/api/receivers/push-key');
  const service = await startPushService(publicKey);
  t.after(service.stop);
  await product.change('POST /api/receivers/test', { name: 'laptop', kind: 'webpush', ...service.settings });
  assert.equal(service.received.length, 1);
});

test('nodemailer: it sends a mail', async (t) => {
  const { mailServer, mails, stop } = await startDestinations();
  t.after(stop);
  const settings = {
    from: 'quorate@example.org',
    to: 'ops@example.org',
    smarthost: await mailServer({ disabledCommands: ['STARTTLS'] }),
    options: { require_tls: false },
  };
  await product.change('POST /api/receivers/test', { name: 'ops', kind: 'email', ...settings });
  assert.deepEqual(
    mails.map(({ to }) => to),
    [['ops@example.org']],
  );
});

test('oauth4webapi: it sends a check with an access token', async () => {
  await eventually('the token is sent', () =>
    guarded.requests.some(({ headers }) => headers.authorization === 'Bearer issued'),
  );
});

test('tar: it sends a backup', async () => {
  const response = await fetch(`${product.url}/api/backup`, {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
  });
  assert.equal(Buffer.from(await response.arrayBuffer()).toString('latin1', 257, 262), 'ustar');
});

test('cli-progress: it shows the progress of an import', async () => {
  const source = await serveHttp((address) => [
    200,
    JSON.stringify({ status: 'success', data: address.includes('/labels?') ? ['job'] : [] }),
  ]);
  assert.match(
    await quorate('import', '--from', `http://127.0.0.1:${source}`, '--url', product.url),
    /% \| 0 samples/,
  );
});

test('pg: it logs in to PostgreSQL', async () => {
  const { port, sent } = await record(await SERVERS.postgresql());
  const file = path.join(product.dataDir, 'postgres.yml');
  writeFileSync(file, `storage: { postgres: { url: "postgres://quorate:secret@127.0.0.1:${port}/state" } }`);
  const output = await quorate('recover-admin', 'ops', '--config', file);
  assert.match(sent.join(), /secret/, output);
});

test('@simplewebauthn/server: it begins a login by passkey', async (t) => {
  const secured = await startProduct({ config: 'auth: { accounts: true }' });
  t.after(() => secured.stop());
  const { options } = await secured.change<{ options: { rpId: string } }>(
    'POST /api/session/passkey/options',
  );
  assert.equal(options.rpId, '127.0.0.1');
});
