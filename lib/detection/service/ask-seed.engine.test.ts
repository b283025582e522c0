import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import type { Found } from '#lib/detection/plan.ts';
import {
  MYSQL_BAN,
  MYSQL_GREETING,
  serveDenyingMysql,
  serveTcp,
  SSH_GREETING,
} from '#lib/probes/testdata/greeting-servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { parseAddress, probeAddress } from '#lib/targets/probe-address.ts';

import { createSeeds } from './seeds.ts';

const LOGIN = { basic_auth: { username: 'quorate', password: 'old' } };

/** Some systems also have a fixed port, where this machine may run anything. Port 1 is closed. */
const onlyAt = (address: string): Connector => {
  const direct = createConnector();
  return {
    ...direct,
    tcp: (host, port, ...rest) => direct.tcp(host, address.endsWith(`:${port}`) ? port : 1, ...rest),
  };
};

/** The search from one seed, on a clock that jumps from each contact to the next. */
const search = (t: TestContext, address: string, keys: object = {}) => {
  const loaded = loadConfig(
    JSON.stringify({ clusters: [{ name: 'a', seeds: [address], ...keys }] }),
    'q.yml',
  );
  assert.ok(loaded.ok);
  let now = 0;
  let next: { ms: number; work: () => void } | null = null;
  let found: Found | null = null;
  const seeds = createSeeds({
    clock: { wall: () => now, mono: () => now },
    connector: onlyAt(address),
    onFound: (_cluster, each) => (found = each),
    onForeignMember: () => undefined,
    after: (ms, work) => ((next = { ms, work }), () => (next = null)),
  });
  t.after(seeds.close);
  seeds.sync(loaded.config);
  const waiting = () => eventually('the next contact', () => next, 120_000, 0);
  return {
    seeds,
    waiting,
    pass: (ms: number) => (now += ms),
    error: () => found?.errors[address] ?? '',
    /** @returns the pauses in seconds */
    run: async (seconds: number): Promise<number[]> => {
      const pauses: number[] = [];
      for (const end = now + seconds * 1000; now + (await waiting()).ms <= end;) {
        const { ms, work } = await waiting();
        pauses.push(ms / 1000);
        [now, next] = [now + ms, null];
        work();
      }
      return pauses;
    },
  };
};

const inTheUi = (address: string, password: string | null = null) =>
  probeAddress(parseAddress(address) ?? assert.fail(), onlyAt(address), () => 0, {
    authorization: password === null ? null : `Basic ${btoa(`quorate:${password}`)}`,
    tls: null,
  });

const serveRedis = (t: TestContext) =>
  serveTcp(t, (socket) =>
    socket.once('data', (bytes: Buffer) =>
      socket.end(`${bytes.includes('AUTH') ? '-WRONGPASS invalid password\r\n' : ''}-NOAUTH Log in.\r\n`),
    ),
  );
const serveWeb = (t: TestContext, status: number) =>
  serveTcp(t, (socket) =>
    socket.once('data', () =>
      socket.end(`HTTP/1.1 ${status} No\r\ncontent-length: 0\r\nconnection: close\r\n\r\n`),
    ),
  );
const count = (text: string, part: string): number => text.split(part).length - 1;

test('MySQL gets only its own protocol, and an old password ever more rarely', async (t) => {
  const { address, counts } = await serveDenyingMysql(t);
  const { run, error } = search(t, address, LOGIN);
  await run(3600);
  assert.match(error(), /Access denied/);
  assert.equal(counts.unfinished, 0);
  assert.ok(counts.users.length >= 5 && counts.users.length <= 14, `${counts.users.length} logins`);
  assert.equal((await inTheUi(address, 'old')).missing?.what, 'login');
  assert.equal(counts.unfinished, 0);
});

test('SSH gets one connection and no request, and the error names it', async (t) => {
  const { address, seen } = await serveTcp(t, (socket) => socket.write(SSH_GREETING));
  const { run, error } = search(t, address);
  await run(3600);
  assert.match(error(), /is an SSH server/);
  assert.deepEqual(
    (await inTheUi(address)).found.map(({ kind }) => kind),
    ['tcp'],
  );
  assert.deepEqual([seen.connections, seen.received], [2, '']);
});

test('a ban is the error of a seed and of an address in the UI', async (t) => {
  const { address } = await serveTcp(t, (socket) => socket.end(MYSQL_BAN));
  const { waiting, run, error } = search(t, address, LOGIN);
  await waiting();
  assert.match(error(), /Host is blocked/);
  await run(10);
  assert.match(error(), /Host is blocked/);
  assert.match((await inTheUi(address)).found[0]?.failure ?? '', /banned Quorate’s address/);
});

test('Redis gets nothing that it logs as an attack, and a wrong password ever more rarely', async (t) => {
  for (const system of ['auto', 'redis']) {
    const { address, seen } = await serveRedis(t);
    const { run, error } = search(t, address, { ...LOGIN, system });
    await run(32);
    assert.match(error(), /WRONGPASS/);
    assert.ok(count(seen.received, 'AUTH ') <= 5, `${count(seen.received, 'AUTH ')} logins`);
    await inTheUi(address);
    assert.doesNotMatch(seen.received, /POST|Host:|srvr/i);
  }
});

test('a web server gets only HTTP, and a search that learns nothing slows down until the next reload', async (t) => {
  const { address, seen } = await serveWeb(t, 404);
  const { run, seeds, waiting } = search(t, address);
  assert.deepEqual(await run(1200), [2, 4, 8, 16, 32, 64, 128, 256, 300, 300]);
  assert.equal(count(seen.received, ' HTTP/1.'), seen.connections - 1);
  seeds.retry();
  assert.equal((await waiting()).ms, 2000);
});

test('a web server that refuses the password gets it a few times, not once for each system', async (t) => {
  const { address, seen } = await serveWeb(t, 401);
  await search(t, address, LOGIN).waiting();
  await inTheUi(address, 'old');
  assert.equal(count(seen.received.toLowerCase(), 'authorization:'), 2);
});

test('a port that is closed is tried at the usual pace', async (t) => {
  const { address, stop } = await serveTcp(t, () => undefined);
  stop();
  const { run, error } = search(t, address);
  assert.deepEqual(new Set(await run(60)), new Set([2]));
  assert.match(error(), /ECONNREFUSED/);
});

test('a web server that comes up behind a proxy during a search isn’t taken for another protocol', async (t) => {
  let isUp = false;
  const { address, seen } = await serveTcp(t, (socket) =>
    socket.once('data', (bytes: Buffer) => {
      isUp ||= bytes.includes('srvr') && seen.connections > 30;
      socket.end(isUp ? 'HTTP/1.1 400 No\r\ncontent-length: 0\r\nconnection: close\r\n\r\n' : '');
    }),
  );
  const { run, waiting, error } = search(t, address);
  await waiting();
  assert.match(error(), /speaks no protocol that Quorate knows/);
  await run(600);
  assert.match(error(), /answered 400/);
});

test('a search sends MySQL no further login while the answer to one is delayed', async (t) => {
  const { address, seen } = await serveTcp(t, (socket) => socket.write(MYSQL_GREETING));
  const { run, pass } = search(t, address);
  await eventually('the login', () => seen.connections === 2 && count(seen.received, '_password') === 2);
  pass(5000);
  await run(10);
  assert.equal(seen.connections, 2); // the first is for its greeting
});

test('a password for a known MySQL is tried without another anonymous login', async (t) => {
  const { address, counts } = await serveDenyingMysql(t);
  const connector = onlyAt(address);
  for (const authorization of [null, `Basic ${btoa('quorate:old')}`]) {
    const url = parseAddress(address) ?? assert.fail();
    assert.ok((await probeAddress(url, connector, () => 0, { authorization, tls: null })).isMysql);
  }
  assert.equal(count(counts.users.join(), 'quorate-check'), 1);
});

test('Vault isn’t asked for its members without a token, since it would audit each denial', async (t) => {
  const body = JSON.stringify({
    is_self: true,
    leader_cluster_address: 'https://a:8201',
    raft_committed_index: 1,
  });
  const { address, seen } = await serveTcp(t, (socket) =>
    socket.once('data', () => socket.end(`HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n${body}`)),
  );
  await search(t, address, { system: 'vault' }).run(10);
  assert.doesNotMatch(seen.received, /raft\/configuration/);
  await search(t, address, { system: 'vault', bearer_token: 't' }).waiting();
  assert.match(seen.received, /raft\/configuration/);
});
