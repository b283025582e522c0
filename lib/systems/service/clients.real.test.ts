import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { freePort } from '#bench/harness/ports.ts';
import { skipWithout, startProgram } from '#bench/harness/program.ts';
import { REDIS, redisCommand } from '#bench/harness/redis.ts';
import { eventually } from '#bench/harness/wait.ts';
import { zookeeperCommand } from '#bench/harness/zookeeper.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import { portOf, toHostPort } from '#lib/model/targets/host-port.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { checkOnce } from '../testdata/client-check.ts';

const ZOOKEEPER = '/usr/share/java/zookeeper.jar';
const folder = mkdtempSync(path.join(tmpdir(), 'quorate-clients-'));
after(() => rmSync(folder, { recursive: true, force: true }));

const load = (system: string, keys: object) =>
  loadConfig(
    JSON.stringify({
      clusters: [{ name: 'a', system, members: [{ address: '127.0.0.1:1' }], write_check: keys }],
    }),
    null,
  );

/** The outcome and the error of one write check with these keys. */
const write = async (system: string, addresses: string[], keys: object = {}): Promise<string> => {
  const loaded = load(system, keys);
  const check = (loaded.ok && loaded.config.clusters[0]?.writeCheck) || assert.fail(JSON.stringify(loaded));
  const [first = assert.fail(), ...others] = addresses.map(toHostPort);
  const { outcome, error = '' } = await checkOnce({
    system,
    port: portOf(first, 0),
    others,
    access: check.access,
    write: { ...check, timeoutMs: 30_000 },
  });
  return `${outcome} ${error}`.trim();
};
const as = (password: string) => ({ basic_auth: { username: 'quorate', password } });

test('a write check that couldn’t act, or whose name could carry a command, is refused', () => {
  for (const [system, keys, problem] of [
    ['serf', {}, /needs one of the systems/],
    ['raft', {}, /give its path/],
    ['etcd', { path: '/a' }, /has its own write/],
    ['etcd', { interval: '10ms' }, /at least 1s/],
    ['redis', { name: 'a 1\r\nFLUSHALL' }, /a name is/],
    ['consul', { name: '../agent/leave' }, /a name is/],
  ] as const) {
    const loaded = load(system, keys);
    assert.match(loaded.ok ? '' : loaded.problems.map(({ message }) => message).join(), problem);
  }
});

test('one’s own request goes on to the next member if one doesn’t take it', async (t) => {
  const answering = async (status: number) => {
    const server = await serve(
      (request, response) =>
        void response.writeHead(request.method === 'PUT' && request.url === '/kv/a' ? status : 404).end(),
    );
    t.after(() => server.stop());
    return server.address;
  };
  const follower = await answering(503);
  const leader = await answering(204);
  assert.equal(await write('raft', [follower, leader], { path: '/kv/a' }), 'ok');
  assert.match(await write('raft', [follower], { path: '/kv/a' }), /^failed .*503/);
  assert.match(await write('raft', [leader], { path: '/typo' }), /^denied .*404/);
});

test('a proxy that doesn’t pass the default read is no failure of the cluster', async (t) => {
  const proxy = await serve((_request, response) => void response.writeHead(503).end('no route'));
  t.after(() => proxy.stop());
  for (const system of ['etcd', 'consul'])
    assert.equal((await checkOnce({ system, port: portOf(toHostPort(proxy.address), 0) })).outcome, 'denied');
});

test('a write names the fault that the server states, and nothing else of its response', async (t) => {
  const body = 'raft apply failed: write /srv/raft.db: no space left on device';
  const paths: unknown[] = [];
  const server = await serve((request, response) => {
    paths.push(`${request.method} ${request.url}`);
    response.writeHead(500).end(body);
  });
  t.after(() => server.stop());
  for (const system of ['consul', 'nomad'])
    assert.equal(await write(system, [server.address]), `failed ${server.address}: no space left on device`);
  assert.deepEqual(paths, ['PUT /v1/kv/quorate/write-check', 'PUT /v1/var/quorate/write-check']);
});

test('etcd’s write leaves no revision, and needs what a put needs', { skip: noEtcd ?? false }, async (t) => {
  const etcd = await startEtcd({ names: ['n1'] });
  t.after(() => etcd.stop());
  const [member = assert.fail()] = etcd.members;
  const post = async (route: string, body = {}) =>
    (await etcd.post(member, `/v3/${route}`, body)) as {
      header: { revision: string; member_id: string };
      raftIndex: string;
    };
  const check = (keys = {}) => write('etcd', [member.address], keys);
  await eventually('a write', async () => (await check()) === 'ok');
  const before = await post('maintenance/status');
  assert.equal(await check(), 'ok');
  const { header, raftIndex } = await post('maintenance/status');
  assert.deepEqual([header.revision, Number(raftIndex) - Number(before.raftIndex)], ['1', 1]);

  const alarm = { alarm: 'NOSPACE', memberID: header.member_id };
  await post('maintenance/alarm', { ...alarm, action: 'ACTIVATE' });
  assert.match(await check(), /^failed .*database space exceeded/);
  await post('maintenance/alarm', { ...alarm, action: 'DEACTIVATE' });

  for (const name of ['root', 'quorate']) {
    await post('auth/user/add', { name, password: 'right' });
    await post('auth/role/add', { name });
    await post('auth/user/grant', { user: name, role: name });
  }
  await post('auth/role/grant', {
    name: 'quorate',
    perm: { permType: 'WRITE', key: btoa('/quorate/write-check') },
  });
  await post('auth/enable');
  assert.equal(await check(as('right')), 'ok');
  assert.match(await check({ ...as('right'), name: '/other' }), /^denied .*permission denied/);
  assert.match(await check(as('wrong')), /^denied /);
});

test('Redis’s write sets one key, with the least rights', { skip: skipWithout(REDIS) }, async (t) => {
  const port = await freePort();
  const redis = startProgram(
    redisCommand(folder, '127.0.0.1', port, [
      'save ""',
      'user quorate on >right -@all +set ~quorate:write-check*',
    ]),
  );
  t.after(() => redis.stop());
  const cli = (...words: string[]) =>
    execFileSync('redis-cli', ['-p', String(port), ...words], { encoding: 'utf8' }).trim();
  const check = (keys = {}) => write('redis', [`127.0.0.1:${port}`], { ...as('right'), ...keys });
  await redis.ready(async () => (await check()) === 'ok');
  assert.match(await check({ name: 'other' }), /^denied .*NOPERM/);
  assert.equal(cli('KEYS', '*'), 'quorate:write-check');
  cli('CONFIG', 'SET', 'min-replicas-to-write', '1', 'requirepass', 'secret');
  assert.match(await check(), /^failed .*NOREPLICAS/);
  assert.match(await check(as('wrong')), /^denied .*WRONGPASS/);
});

test(
  'ZooKeeper’s write owns its node',
  { skip: !existsSync(ZOOKEEPER) && `not installed: ${ZOOKEEPER}` },
  async (t) => {
    const port = await freePort();
    const settings = [`clientPort=${port}`, 'clientPortAddress=127.0.0.1', 'admin.enableServer=false'];
    const server = startProgram(zookeeperCommand(ZOOKEEPER, path.join(folder, 'zookeeper'), '1', settings));
    t.after(() => server.stop());
    const check = (keys: object) => write('zookeeper', [`127.0.0.1:${port}`], keys);
    await server.ready(async () => (await check(as('right'))) === 'ok');
    assert.equal(await check(as('right')), 'ok');
    assert.match(await check(as('wrong')), /^denied .*ACL/);
    assert.match(await check({ name: '/missing/a' }), /^denied .*parent/);
  },
);
