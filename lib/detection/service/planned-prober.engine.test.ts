import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { createServer } from 'node:http';
import type { ServerResponse } from 'node:http';
import { Server } from 'node:net';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { createPlannedProber } from './planned-prober.ts';
import { eventually } from './testdata/monitor.ts';

/** A real server and its check, with a clock that the test moves. */
const start = async (context: TestContext, check?: { contains: string }) => {
  const world = { now: 0, hangs: false, waiting: [] as ServerResponse[], ports: [] as unknown[] };
  const server = createServer((request, response) => {
    world.ports.push(request.socket.remotePort);
    if (world.hangs) world.waiting.push(response);
    else response.end('ok');
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const seen = new EventEmitter();
  const prober = createPlannedProber(
    { kind: 'http', url, status: [], body: null, access: OPEN_ACCESS, ...(check && { check }) },
    {
      clock: { wall: () => world.now, mono: () => world.now },
      connector: createConnector(),
      spec: {
        key: 'check',
        reads: null,
        endpoint: 'liveness',
        url,
        intervalMs: 1000,
        timeoutMs: 1000,
        deadlineMs: 600_000,
      },
      index: 4,
      onLate: (answer) => seen.emit('late', answer),
      onReset: () => seen.emit('reset'),
    },
  );
  context.after(() => {
    prober.close();
    server.close().closeAllConnections();
  });
  const send = () => {
    const { promise, resolve } = Promise.withResolvers<ProbeAnswer>();
    return { answer: promise, flight: prober.probe(false, resolve) };
  };
  const probe = async () => {
    const answer = await send().answer;
    world.now += 1000;
    return answer;
  };
  /** Sends a request that the server leaves unanswered for a second. */
  const hang = async () => {
    world.hangs = true;
    const sent = send();
    await once(server, 'request');
    world.hangs = false;
    world.now += 1000;
    sent.flight.expire();
    return sent;
  };
  return { world, server, seen, probe, hang };
};

for (const [kind, check] of [
  ['plain', undefined],
  ['with conditions', { contains: 'ok' }],
] as const) {
  test(`${kind}: connects anew every five seconds, and notices the end of the connection that it holds`, async (context) => {
    const { world, server, seen, probe } = await start(context, check);
    for (let i = 0; i < 15; i += 1) assert.equal((await probe()).outcome, 'ok');
    assert.deepEqual(
      [...Map.groupBy(world.ports, String).values()].map(({ length }) => length),
      [5, 5, 5],
    );
    server.closeAllConnections();
    await once(seen, 'reset');
  });

  test(`${kind}: fails if only new connections do, and says so`, async (context) => {
    const { server, probe } = await start(context, check);
    for (let i = 0; i < 5; i += 1) await probe();
    Server.prototype.close.call(server);
    assert.equal((await probe()).outcome, 'refused');
    await eventually('the open connection was tried', async () => (await probe()).isHeldWorking === true);
    assert.match(
      (await probe()).error ?? '',
      /^new connections fail, although an open one still worked: .*ECONNREFUSED/,
    );
  });

  test(`${kind}: a late answer counts, and the next one is awaited for longer`, async (context) => {
    const { world, seen, hang } = await start(context, check);
    assert.equal((await (await hang()).answer).isProvisional, true);
    world.now += 300;
    world.waiting.shift()?.end('ok');
    const [late] = await once(seen, 'late');
    assert.deepEqual([late.outcome, late.rttMs], ['ok', 1300]);
    const { answer } = await hang();
    world.waiting.shift()?.end('ok');
    assert.equal((await answer).outcome, 'ok');
  });
}

test('a request that hangs holds up no other, and fails at its deadline', async (context) => {
  const { world, seen, probe, hang } = await start(context);
  const { flight } = await hang();
  assert.equal((await probe()).outcome, 'ok');
  world.now += 600_000;
  const ended = once(seen, 'late');
  flight.expire();
  const [late] = await ended;
  assert.deepEqual([late.outcome, late.isOvertaken, late.isProvisional], ['timeout', true, undefined]);
});

test('a server that answers nothing has three requests at most, even past their deadline, and isn’t a lost host', async (context) => {
  const { world, seen, hang, probe } = await start(context);
  const flights = [await hang(), await hang(), await hang()].map(({ flight }) => flight);
  await eventually('a connection was accepted', async () => (await probe()).accepted === true);
  world.now += 600_000;
  const late: ProbeAnswer[] = [];
  seen.on('late', (answer) => late.push(answer));
  for (const flight of flights) flight.expire();
  for (let i = 0; i < 10; i += 1)
    assert.partialDeepStrictEqual(await probe(), { outcome: 'timeout', accepted: true, isHostLost: false });
  assert.deepEqual(
    world.waiting.map(({ closed }) => closed),
    [false, false, false],
  );
  assert.equal(world.ports.length, 3);

  world.waiting[2]?.end('ok');
  await eventually('the late answer has ended the wait', async () => (await probe()).outcome === 'ok');
  assert.deepEqual(
    late.map(({ outcome }) => outcome),
    ['timeout', 'timeout', 'timeout'],
  );
});

test('requests that hang now and then don’t stop the check of a server that answers the others', async (context) => {
  const { hang, probe } = await start(context);
  for (let i = 0; i < 6; i += 1) {
    await hang();
    assert.equal((await probe()).outcome, 'ok');
  }
});

test('a request over the connection that is being replaced is one of the three', async (context) => {
  const { world, hang, probe } = await start(context);
  for (let i = 0; i < 5; i += 1) await probe();
  await hang();
  world.hangs = true;
  await eventually('the open connection was tried', () => world.waiting.length === 2);
  await hang();
  assert.match((await probe()).error ?? '', /^still no answer/);
  assert.equal(world.waiting.length, 3);
});
