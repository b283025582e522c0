import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import type { RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';

import { parseTargetUrl } from '#lib/model/targets/target-url.ts';
import type { TargetUrl } from '#lib/model/targets/target-url.ts';
import { serveTcp } from '#lib/probes/testdata/greeting-servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { startKafkaNode } from '#lib/systems/kafka/testdata/kafka-node.ts';

import { accessOf } from './credentials.ts';
import type { Credentials } from './credentials.ts';
import { probeAddress } from './probe-address.ts';
import type { AddressReport } from './address-report.ts';

const connector = createConnector();
const urlOf = (text: string): TargetUrl => {
  const parsed = parseTargetUrl(text);
  return parsed.ok ? parsed.url : assert.fail(parsed.error);
};
/** Probes a real server that responds by path. */
const probe = async (answer: RequestListener, path = ''): Promise<AddressReport> => {
  const server = createServer(answer).listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  const url = urlOf(`127.0.0.1:${(server.address() as AddressInfo).port}${path}`);
  try {
    return await probeAddress(url, connector, () => performance.now());
  } finally {
    server.closeAllConnections();
    await new Promise((resolve) => server.close(resolve));
  }
};

const kinds = (seen: AddressReport): string[] => seen.found.map((finding) => finding.kind);

test('detects a Raft member by its status, with role and term', async () => {
  const seen = await probe((request, response) => {
    if (request.url === '/status')
      response.end(JSON.stringify({ state: 'leader', term: 417, leader: 'a', voters: ['a', 'b', 'c'] }));
    else if (request.url === '/metrics') response.end('raft_term 417\n');
    else response.writeHead(request.url === '/heartbeat' ? 200 : 404).end();
  });
  assert.deepEqual(kinds(seen), ['raft', 'exporter', 'heartbeat', 'tcp']);
  assert.equal(seen.found[0]?.what, 'raft, leader, term 417');
  assert.equal(seen.found[2]?.path, '/heartbeat');
});

test('detects an etcd member by its status, with all members it lists', async () => {
  const seen = await probe((request, response) => {
    if (request.method === 'POST' && request.url === '/v3/maintenance/status')
      response.end(
        JSON.stringify({
          header: { member_id: '10276657743932975437' },
          version: '3.4.23',
          leader: '10276657743932975437',
          raftTerm: '7',
          raftIndex: '41',
        }),
      );
    else if (request.method === 'POST' && request.url === '/v3/cluster/member/list')
      response.end(
        JSON.stringify({
          members: ['a', 'b', 'c'].map((name, i) => ({
            ID: String(10276657743932975437n + BigInt(i)),
            name,
            peerURLs: [`http://10.0.0.${i + 1}:2380`],
            clientURLs: [`http://10.0.0.${i + 1}:2379`],
          })),
        }),
      );
    else response.writeHead(404).end();
  });
  assert.deepEqual(kinds(seen), ['etcd', 'tcp']);
  assert.match(seen.found[0]?.what ?? '', /^etcd, leader, term 7$/);
  assert.deepEqual(
    seen.found[0]?.members.map(({ node, address }) => `${node} ${address}`),
    ['a 10.0.0.1:2379', 'b 10.0.0.2:2379', 'c 10.0.0.3:2379'],
  );
});

test('detects a ZooKeeper member at its client port, which does not speak HTTP', async (t) => {
  const { address } = await serveTcp(t, (socket) =>
    socket.once('data', (sent: Buffer) =>
      socket.end(sent.toString() === 'srvr' ? 'Zxid: 0x400000080\nMode: follower\n' : ''),
    ),
  );
  const seen = await probeAddress(urlOf(address), connector, () => performance.now());
  assert.deepEqual(
    [kinds(seen), seen.found[0]?.what],
    [['zookeeper', 'tcp'], 'zookeeper, follower, epoch 4'],
  );
});

test('ClickHouse Keeper speaks the commands of ZooKeeper, but isn’t taken for it', async (t) => {
  const replies: Readonly<Record<string, string>> = {
    srvr: 'ClickHouse Keeper version: v25.10.7.1-stable\nOutstanding: 0\nZxid: 0x22\nMode: leader\n',
    lgif: 'last_log_idx\t34\nlast_log_term\t3\n',
    mntr: 'zk_version\tv25.10.7.1-stable\nzk_server_state\tleader\nzk_followers\t2\n',
  };
  const { address } = await serveTcp(t, (socket) =>
    socket.once('data', (sent: Buffer) => socket.end(replies[sent.toString()] ?? '')),
  );
  const seen = await probeAddress(urlOf(address), connector, () => performance.now());
  assert.deepEqual(
    [kinds(seen), seen.found[0]?.what],
    [['clickhouse-keeper', 'tcp'], 'clickhouse-keeper, leader, term 3'],
  );
});

test('detects an exporter with its number of samples, but not in an HTML page', async () => {
  const exporter = await probe((request, response) => {
    if (request.url !== '/metrics') response.writeHead(404).end();
    else
      response
        .writeHead(200, { 'content-type': 'text/plain' })
        .end('# TYPE up gauge\nup{a="1"} 1\nup{a="2"} 0\nload 3\n');
  });
  assert.deepEqual(kinds(exporter), ['exporter', 'tcp']);
  assert.equal(exporter.found[0]?.what, '3 samples, 2 metrics');
  const page = await probe((_request, response) =>
    response.writeHead(200, { 'content-type': 'text/html' }).end('<html>'),
  );
  assert.deepEqual(kinds(page), ['heartbeat', 'tcp']);
});

test('requests a given path as it is, and does not follow redirects', async () => {
  const seen = await probe((request, response) => {
    if (request.url === '/deep/health') response.end('ok');
    else response.writeHead(302, { location: 'http://0.0.0.0:1/' }).end();
  }, '/deep/health');
  assert.deepEqual(
    seen.found.map((finding) => [finding.kind, finding.path]),
    [
      ['heartbeat', '/deep/health'],
      ['tcp', '/'],
    ],
  );
});

test('reports why an address does not respond or is blocked', async () => {
  const server = createServer().listen(0, '127.0.0.1');
  await new Promise((resolve) => server.once('listening', resolve));
  const { port } = server.address() as AddressInfo;
  await new Promise((resolve) => server.close(resolve));
  const closed = await probeAddress(urlOf(`http://127.0.0.1:${port}`), connector, () => performance.now());
  assert.match(closed.error ?? '', /ECONNREFUSED/);
  // These lead to the closed port on loopback if the guard fails.
  for (const address of ['[::]', '[::ffff:0.0.0.0]', '0x0', '0.0.0.0']) {
    const url = urlOf(`http://${address}:${port}/latest`);
    const seen = await probeAddress(url, connector, () => performance.now());
    assert.match(seen.error ?? '', /is a blocked address/, address);
    assert.deepEqual(seen.found, []);
  }
});

test('detects a member that takes longer to answer than monitoring would wait', async (t) => {
  const { address } = await serveTcp(t, (socket) =>
    socket.once('data', (sent: Buffer) => {
      if (sent.toString() === 'srvr')
        setTimeout(() => socket.end('Zxid: 0x400000080\nMode: follower\n'), 1500);
      else socket.end();
    }),
  );
  const url = urlOf(`http://${address}`);
  assert.deepEqual(kinds(await probeAddress(url, connector, () => performance.now())), ['zookeeper', 'tcp']);
});

test('Kafka that offers SCRAM to a user of PLAIN is detected once that mechanism is chosen', async () => {
  const voters = [{ id: 1, endOffset: 1, fetchedAt: 1 }];
  const { port } = await startKafkaNode({
    role: 'broker',
    quorum: { leader: 1, epoch: 7, highWatermark: 1, voters, observers: [] },
    sasl: { offered: ['PLAIN', 'SCRAM-SHA-512'], accepted: ['PLAIN'], password: 'secret' },
  });
  const detect = (more: Credentials) =>
    probeAddress(
      urlOf(`127.0.0.1:${port}`),
      connector,
      () => performance.now(),
      accessOf({ username: 'quorate', password: 'secret', ...more }),
    );
  assert.partialDeepStrictEqual((await detect({})).missing, { what: 'login', system: 'kafka' });
  assert.equal(kinds(await detect({ saslMechanism: 'PLAIN' }))[0], 'kafka');
});
