import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createQueuedProber } from '#lib/systems/service/probers.ts';
import { probeEverySecond } from '#lib/systems/testdata/every-second.ts';

import { serveTcp } from './testdata/greeting-servers.ts';

test('a response that is too large is asked for ever more rarely, and its error stands in between', async (t) => {
  let body = Buffer.alloc(5_000_000);
  const { address, seen } = await serveTcp(t, (socket) =>
    socket.once('data', () =>
      socket.write(`HTTP/1.1 200 OK\r\nconnection: close\r\n\r\n`, () => socket.end(body)),
    ),
  );
  let now = 0;
  const url = `http://${address}/metrics`;
  const prober = createQueuedProber(
    { kind: 'http', url, status: [], body: null, access: OPEN_ACCESS },
    { url, timeoutMs: 60_000, queue: { address, slot: 'status' } },
    {
      clock: { wall: () => now, mono: () => now },
      connector: createConnector(),
      onReset: () => undefined,
    },
  );
  t.after(() => prober.close());
  const probe = () => new Promise<ProbeAnswer>((done) => void prober.probe(false, done));
  for (; now < 450_000; now += 5000) assert.match((await probe()).error ?? '', /more than 4 MiB$/);
  assert.equal(seen.connections, 4);
  body = Buffer.of();
  assert.deepEqual([(await probe()).outcome, (await probe()).outcome], ['ok', 'ok']);
});

test('an endpoint that answers 404 is asked again: soon if it has worked, and always if it is vital', async (t) => {
  for (const [first, isVital, requests] of [
    [404, false, 3],
    [200, false, 7],
    [404, true, 10],
  ] as const) {
    let now = 0;
    const { address, seen } = await serveTcp(t, (socket) =>
      socket.once('data', () =>
        socket.end(`HTTP/1.1 ${now === 0 ? first : 404} X\r\nconnection: close\r\n\r\n`),
      ),
    );
    const url = `http://${address}/metrics`;
    const prober = createQueuedProber(
      { kind: 'http', url, status: [], body: null, access: OPEN_ACCESS },
      { url, timeoutMs: 60_000, queue: { address, slot: 'other' } },
      {
        clock: { wall: () => now, mono: () => now },
        connector: createConnector(),
        onReset: () => undefined,
        isVital,
      },
    );
    for (; now < 100_000; now += 10_000) await new Promise((done) => void prober.probe(false, done));
    assert.equal(seen.connections, requests);
  }
});

test('a request without credentials that is denied, and one over a rate limit, are held back', async (t) => {
  for (const [status, requests] of [
    [403, 2],
    [429, 5],
    [503, 40],
  ] as const) {
    const { address, seen } = await serveTcp(t, (socket) =>
      socket.once('data', () => socket.end(`HTTP/1.1 ${status} X\r\nconnection: close\r\n\r\n`)),
    );
    await probeEverySecond(
      { kind: 'http', url: `http://${address}/`, status: [], body: null, access: OPEN_ACCESS },
      40,
    );
    assert.equal(seen.connections, requests);
  }
});

test('a command that Redis refuses is held back, and its reply stands', async (t) => {
  const reply = '+OK\r\n-NOPERM this user has no permissions\r\n';
  let requests = 0;
  const { address } = await serveTcp(t, (socket) =>
    socket.once('data', () => ((requests += 1), socket.end(reply))),
  );
  const port = Number(address.split(':')[1]);
  const bodies = await probeEverySecond(
    { kind: 'tcp', host: '127.0.0.1', port, send: 'CONFIG GET save\r\n' },
    40,
  );
  assert.deepEqual([new Set(bodies), requests], [new Set([reply]), 2]);
});
