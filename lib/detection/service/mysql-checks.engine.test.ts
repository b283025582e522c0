import assert from 'node:assert/strict';
import type { Socket } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { greeterOf } from '#lib/probes/greetings/greeter.ts';
import { provisionalTimeout } from '#lib/probes/probe-result.ts';
import {
  MYSQL_GREETING,
  mysqlPacket,
  serveTcp,
  SSH_GREETING,
} from '#lib/probes/testdata/greeting-servers.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { confirmationOf, createPlannedProber } from './planned-prober.ts';

const host = '127.0.0.1';
const DENIED = '\xff\x15\x04#28000Access denied';
const ACCEPTED = '\0\0\0\x02\0\0\0';
const LOGIN = { mysql: { authorization: `Basic ${btoa('monitor:secret')}`, tls: null } };

/** A TCP check of a server that answers a login only when the test says so. */
const start = async (t: TestContext, login = {}, greeting: Buffer | string = MYSQL_GREETING) => {
  let now = 0;
  t.mock.method(performance, 'now', () => now);
  const waiting: Socket[] = [];
  const server = await serveTcp(t, (socket) =>
    socket.once('data', () => waiting.push(socket)).write(greeting),
  );
  const { port } = server;
  const connector = createConnector();
  const prober = createPlannedProber(
    { kind: 'tcp', host, port, ...login },
    {
      clock: { wall: () => now, mono: () => now },
      connector,
      spec: {
        key: 'check',
        reads: null,
        endpoint: 'liveness',
        url: 'check',
        intervalMs: 5000,
        timeoutMs: 900,
        deadlineMs: 600_000,
      },
      index: 0,
      onLate: () => undefined,
      onReset: () => undefined,
    },
  );
  t.after(() => prober.close());
  return {
    ...server,
    connector,
    loginsArrive: (count: number) => eventually('the logins arrive', () => waiting.length === count),
    probe: async (afterMs = 5000): Promise<string> => {
      now += afterMs;
      const { outcome, isPaused, error } = await new Promise<ProbeAnswer>((resolve) =>
        prober.probe(false, resolve),
      );
      return [isPaused ? 'paused' : outcome, error].filter(Boolean).join(': ');
    },
    answer: async (afterMs: number, payload = DENIED): Promise<void> => {
      const socket = await eventually('a login arrives', () => waiting.shift());
      now += afterMs;
      socket.write(mysqlPacket(2, payload));
      await eventually('the check has left', () => socket.destroyed);
    },
  };
};

const startPaused = async (t: TestContext, refusal = DENIED) => {
  const check = await start(t);
  for (const delayMs of [1000, 2000]) {
    assert.equal(await check.probe(), 'ok');
    await check.answer(delayMs, refusal);
  }
  assert.match(await check.probe(), /^paused: MySQL delays/);
  return check;
};

test(
  'the greeting is the heartbeat, and two delayed logins are all that a server has to hold',
  { timeout: 30_000 },
  async (t) => {
    const { probe, loginsArrive, seen, connector, port } = await start(t);
    for (const count of [1, 2]) {
      assert.equal(await probe(), 'ok');
      await loginsArrive(count);
    }
    for (let i = 0; i < 10; i += 1) assert.match(await probe(600_000), /^paused/);
    connector.gate.endWaits();
    assert.match(await probe(), /^paused/);
    assert.equal((await greeterOf(connector, host, port).learn(t.signal))?.protocol, 'mysql');
    assert.equal(seen.connections, 2);
  },
);

test('single slow refusals don’t pause a check', async (t) => {
  const { probe, answer } = await start(t);
  for (const delayMs of [3000, 0, 3000, 0]) {
    assert.equal(await probe(), 'ok');
    await answer(delayMs);
  }
});

test('a paused check tries ever more rarely, and goes on after a quick refusal', async (t) => {
  const { probe, answer, seen } = await startPaused(t);
  for (const seconds of [58, 116, 231, 461, 900, 900]) {
    const before = seen.connections;
    assert.match(await probe(seconds * 1000 - 10_000), /^paused/);
    assert.equal(seen.connections, before);
    assert.match(await probe(10_000), /^paused/);
    assert.equal(seen.connections, before + 1);
    await answer(3000);
  }
  await probe(900_000);
  await answer(0);
  assert.equal(await probe(), 'ok');
});

test('a delay isn’t evaded with another user name', async (t) => {
  const { seen } = await startPaused(t, '\xff\x13\x04#08S01Bad handshake');
  assert.doesNotMatch(seen.received, /quorate-check-/);
});

test('a server that has died in the pause fails each check from then on', async (t) => {
  const { probe, stop } = await startPaused(t);
  stop();
  assert.match(await probe(), /^paused/);
  assert.match(await probe(60_000), /^refused/);
  assert.match(await probe(250), /^refused/);
});

test('a reload grants a try', async (t) => {
  const { probe, connector, seen } = await startPaused(t);
  connector.gate.endWaits();
  await probe();
  assert.equal(seen.connections, 3);
});

test('a check with a login sends no other, and goes on while the server is slow or full', async (t) => {
  const { probe, answer, seen } = await start(t, LOGIN);
  const full = '\xff\x10\x04#08004Too many connections';
  for (const payload of [full, full, ACCEPTED, ACCEPTED, ACCEPTED]) {
    assert.equal(await probe(), 'ok');
    await answer(2000, payload);
  }
  assert.equal(seen.received.match(/monitor\0/g)?.length, 5);
  assert.doesNotMatch(seen.received, /quorate-check|secret/);
  assert.ok(seen.received.endsWith('\x01\0\0\0\x01'), 'it leaves with COM_QUIT');
});

test('a refused login pauses the check with the server’s reason, until it is accepted', async (t) => {
  const { probe, answer, seen } = await start(t, LOGIN);
  await probe();
  await answer(0);
  assert.equal(await probe(55_000), 'paused: Access denied');
  assert.equal(seen.connections, 1);
  await probe();
  await answer(0, ACCEPTED);
  assert.equal(await probe(), 'ok');
});

test('another server gets no login, and the check says so', async (t) => {
  const { probe, seen } = await start(t, LOGIN, SSH_GREETING);
  assert.match(await probe(), /isn’t MySQL or MariaDB; remove the login/);
  await eventually('it has left', () => seen.open.size === 0);
  assert.equal(seen.received, '');
});

test('logins that keep losing their connection pause the check, since MySQL counts them towards a ban', async (t) => {
  const { probe, loginsArrive, seen } = await start(t, LOGIN);
  for (const count of [1, 2]) {
    await probe();
    await loginsArrive(count);
    for (const socket of seen.open) socket.end();
    await eventually('it has left', () => seen.open.size === 0);
  }
  assert.match(await probe(), /^paused: .*closed/);
});

test('a timeout causes no connection without a login if the check has one, or is paused', async (t) => {
  const connectsAfterTimeout = (
    { connector, port }: Awaited<ReturnType<typeof start>>,
    login = {},
  ): boolean => {
    const { mock } = t.mock.method(greeterOf(connector, host, port), 'connect');
    const options = { clock: systemClock, connector, onReset: () => undefined };
    const confirmation = confirmationOf({ kind: 'tcp', host, port, ...login }, options, () => undefined);
    confirmation?.follow(provisionalTimeout(systemClock, 'no greeting'));
    confirmation?.end();
    return mock.callCount() > 0;
  };
  assert.equal(connectsAfterTimeout(await start(t)), true);
  assert.equal(connectsAfterTimeout(await start(t), LOGIN), false);
  assert.equal(connectsAfterTimeout(await startPaused(t)), false);
});
