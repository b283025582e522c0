import assert from 'node:assert/strict';
import type { Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { greeterOf } from '#lib/probes/greetings/greeter.ts';
import {
  MYSQL_BAN,
  MYSQL_GREETING,
  serveDenyingMysql,
  serveTcp,
  SSH_GREETING,
} from '#lib/probes/testdata/greeting-servers.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createPlannedProber } from './planned-prober.ts';

const host = '127.0.0.1';

/** A check, by default of the port. Its clock moves a second with each probe. */
const check = (t: TestContext, port: number, target: ProbeTarget = { kind: 'tcp', host, port }) => {
  let now = 0;
  const connector = createConnector();
  const prober = createPlannedProber(target, {
    clock: { wall: () => now, mono: () => now },
    connector,
    spec: {
      key: 'check',
      reads: null,
      endpoint: 'liveness',
      url: 'check',
      intervalMs: 1000,
      timeoutMs: 900,
      deadlineMs: 600_000,
    },
    index: 0,
    onLate: () => undefined,
    onReset: () => undefined,
  });
  t.after(() => prober.close());
  const send = () => {
    const { promise: answer, resolve } = Promise.withResolvers<ProbeAnswer>();
    const flight = prober.probe(false, resolve);
    return { answer, timeOut: () => ((now += 1000), flight.expire()) };
  };
  const probe = () => send().answer.finally(() => (now += 1000));
  const known = (protocol: string) =>
    eventually(protocol, () => greeterOf(connector, host, port).protocol === protocol);
  return { send, probe, known };
};

test('a TCP check holds no connection, sends nothing, and reports a closed port', async (t) => {
  const { port, seen, stop } = await serveTcp(t, () => undefined);
  const { probe } = check(t, port);
  for (let i = 1; i <= 3; i += 1) {
    assert.partialDeepStrictEqual(await probe(), { outcome: 'ok' });
    await eventually('it has left', () => seen.connections === i && seen.open.size === 0);
  }
  assert.equal(seen.received, '');
  stop();
  assert.equal((await probe()).outcome, 'refused');
});

test('a TCP check finishes each handshake of MySQL, also after a switch of the plugin', async (t) => {
  for (const plugin of [null, 'caching_sha2_password']) {
    const { port, seen, counts } = await serveDenyingMysql(t, () => plugin);
    const { probe, known } = check(t, port);
    await probe();
    await known('mysql');
    for (let i = 0; i < 5; i += 1)
      assert.partialDeepStrictEqual(await probe(), { outcome: 'ok', countedBy: 'mysql' });
    await eventually('all have ended', () => seen.open.size === 0);
    assert.deepEqual(counts, { unfinished: 0, users: Array(6).fill('quorate-check') });
  }
});

test('a user name that leads to a login which can’t be finished is not used again', async (t) => {
  const { port, seen, counts } = await serveDenyingMysql(t, (user) =>
    user === 'quorate-check' ? 'client_ed25519' : null,
  );
  const { probe } = check(t, port);
  await probe();
  await eventually('the first has ended', () => counts.unfinished === 1);
  for (let i = 0; i < 5; i += 1) assert.equal((await probe()).outcome, 'ok');
  await eventually('all have ended', () => seen.open.size === 0);
  assert.equal(counts.unfinished, 1);
});

test('a greeting that comes after we have left is awaited from then on', async (t) => {
  const { port } = await serveTcp(t, (socket) => {
    socket.allowHalfOpen = true;
    socket.once('end', () => socket.end(SSH_GREETING));
  });
  const { probe, known } = check(t, port);
  await probe();
  await known('ssh');
});

for (const [protocol, greeting, ban, reason] of [
  ['ssh', SSH_GREETING, 'Not allowed at this time\r\n', /sshd turns Quorate’s address away/],
  ['mysql', MYSQL_GREETING, MYSQL_BAN, /banned Quorate’s address: Host is blocked/],
] as const) {
  test(`${protocol}: a ban fails the TCP check with its reason`, async (t) => {
    let isBanned = false;
    const { port } = await serveTcp(t, (socket) => socket.end(isBanned ? ban : greeting));
    const { probe, known } = check(t, port);
    await probe();
    await known(protocol);
    isBanned = true;
    const { outcome, error } = await probe();
    assert.equal(outcome, 'http-status');
    assert.match(error ?? '', reason);
  });

  test(`${protocol}: a server that has stopped greeting fails the check, and its backlog doesn’t grow`, async (t) => {
    let onSocket = (socket: Socket): unknown => socket.end(greeting);
    const { port, seen } = await serveTcp(t, (socket) => onSocket(socket));
    const { probe, send, known } = check(t, port);
    await probe();
    await known(protocol);
    onSocket = () => undefined;
    for (let i = 0; i < 30; i += 1) {
      const { answer, timeOut } = send();
      // Three checks, and the connection that shows that its host is there.
      await eventually('it was accepted', () => seen.connections >= 1 + Math.min(4, i === 0 ? 1 : i + 2));
      timeOut();
      assert.equal((await answer).outcome, 'timeout');
    }
    assert.ok(seen.connections < 10, `${seen.connections} connections`);
  });
}

test('another protocol is no longer sent to MySQL or SSH once their greeting is known, and the error says why', async (t) => {
  const mysql = await serveDenyingMysql(t);
  const ssh = await serveTcp(t, (socket) => socket.end(SSH_GREETING));
  for (const [{ port, seen }, protocol, name] of [
    [mysql, 'mysql', /a MySQL or MariaDB server listens there/],
    [ssh, 'ssh', /an SSH server listens there/],
  ] as const)
    for (const target of [
      { kind: 'http', url: `http://${host}:${port}/`, status: [], body: null, access: OPEN_ACCESS },
      { kind: 'grpc', host, port, isTls: false, service: '', access: OPEN_ACCESS },
      { kind: 'tcp', host, port, send: 'srvr' },
    ] as const) {
      const { probe, known } = check(t, port, target);
      for (let i = 0; i < 3; i += 1) await probe();
      await known(protocol);
      const before = seen.connections;
      for (let i = 0; i < 50; i += 1) assert.match((await probe()).error ?? '', name);
      await eventually('all have ended', () => seen.open.size <= 1);
      assert.ok(seen.connections <= before + 1, target.kind);
    }
});

test('a TCP check also leaves a server whose greeting is too short to tell', async (t) => {
  const { port, seen } = await serveTcp(t, (socket) => socket.write('ok\n'));
  const { probe } = check(t, port);
  for (let i = 1; i <= 3; i += 1) {
    assert.equal((await probe()).outcome, 'ok');
    await eventually('it has left', () => seen.connections === i && seen.open.size === 0, 20_000);
  }
});
