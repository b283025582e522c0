import assert from 'node:assert/strict';
import { test } from 'node:test';

import { eventually } from '#bench/harness/wait.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Kept } from '#lib/runtime/network/gate/send.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

import { serveAmqp } from '../testdata/server.ts';
import type { AmqpBehavior } from '../testdata/server.ts';
import { client } from './client.ts';

const access = { ...OPEN_ACCESS, authorization: `Basic ${btoa('quorate:secret')}` };

const APART = { write: { ...WRITE, name: 'quorate/check' } };

const check = async (behavior: AmqpBehavior, target: Partial<ClientTarget> = {}) => {
  const server = await serveAmqp(behavior);
  const {
    outcome,
    did,
    error = '',
  } = await checkOnce({ system: 'rabbitmq', port: server.port, access, ...target });
  return { ...server, said: `${outcome} ${did} ${error.replace(/^[\d.:]+ /, '')}`.trim() };
};

void test('the read opens a channel, and closes its connection properly', async () => {
  const { said, steps } = await check({});
  assert.deepEqual([said, steps], ['ok read', ['login', 'open', 'channel', 'confirm', 'close']]);
});

void test('without credentials, nobody logs in as guest', async () => {
  for (const [write, expected] of [
    [null, /^ok connect/],
    [WRITE, /^denied write/],
  ] as const) {
    const { said, steps } = await check({}, { access: OPEN_ACCESS, write });
    assert.match(said, expected);
    assert.deepEqual(steps, []);
  }
});

void test('a refused login or virtual host is no failure of the node', async () => {
  for (const refuses of [
    ['login', 403, 'ACCESS_REFUSED - Login was refused'],
    ['open', 530, "NOT_ALLOWED - access to vhost '/' refused for user 'quorate'"],
    ['open', 530, 'NOT_ALLOWED - vhost / not found'],
  ] as const) {
    assert.equal((await check({ refuses })).said, `ok connect ${refuses[2]}`);
    assert.equal((await check({ refuses }, { write: WRITE })).said, `denied write ${refuses[2]}`);
  }
});

void test('a node that turns all clients away fails the read', async () => {
  const down = "INTERNAL_ERROR - access to vhost '/' refused for user 'quorate': vhost '/' is down";
  assert.equal((await check({ refuses: ['open', 541, down] })).said, `failed read ${down}`);
  const full = 'NOT_ALLOWED - connection refused: node connection limit (50) is reached';
  assert.equal((await check({ refuses: ['open', 530, full] })).said, `unreachable read ${full}`);
});

void test('in its own virtual host, the write declares a bounded quorum queue only if its message comes back', async () => {
  const first = await check({ hasQueue: false }, APART);
  assert.deepEqual(
    [first.said, first.steps.slice(4)],
    ['ok write', ['publish', 'declare', 'publish', 'close']],
  );
  assert.match(first.bytesOf.get('open') ?? '', /quorate/);
  assert.match(first.bytesOf.get('declare') ?? '', /check.*quorum.*x-max-length/s);
  assert.deepEqual((await check({}, APART)).steps.slice(4), ['publish', 'close']);
});

void test('a message that isn’t confirmed is a failed write', async () => {
  assert.equal(
    (await check({ confirms: false }, { write: WRITE })).said,
    'failed write the message wasn’t confirmed',
  );
});

void test('a blocked address gets no connection', async () => {
  const { outcome, error } = await checkOnce({ system: 'rabbitmq', host: '0.0.0.0', port: 1, access });
  assert.equal(outcome, 'unreachable');
  assert.match(error ?? '', /block/);
});

void test('a message without an answer is replaced soon, unless the node has an alarm', async () => {
  for (const [hangs, wait] of [
    ['silently', 'forwarded'],
    ['blocked', 'uncancellable'],
  ] as const) {
    const { port, steps } = await serveAmqp({ hangs });
    const stop = new AbortController();
    let keep: (() => Kept | null) | undefined;
    const place = { host: '127.0.0.1', port, others: [], isTls: false, fallback: null };
    const writing = client.write?.({
      target: { kind: 'client', system: 'rabbitmq', ...place, access, write: WRITE },
      clock: systemClock,
      connector: createConnector(),
      signal: stop.signal,
      keepOpen: (given) => (keep = given),
    });
    await eventually(
      `it is kept as ${wait}`,
      () => steps.includes('publish') && keep?.()?.wait === wait,
      10_000,
    );
    stop.abort();
    await assert.rejects(async () => writing);
  }
});

const changesIn = (steps: readonly string[]): string =>
  steps.filter((step) => /publish|purge|delete/.test(step)).join();
const isOld = (declaration: string): boolean => !declaration.includes('x-dead-letter');

void test('beside an application, the queue is purged, and its dead letters go nowhere', async () => {
  const { said, steps, bytesOf } = await check({}, { write: { ...WRITE, name: 'shop/check' } });
  assert.deepEqual([said, changesIn(steps)], ['ok write', 'publish,purge']);
  assert.match(bytesOf.get('open') ?? '', /shop/);
  assert.ok(bytesOf.get('declare')?.includes('x-dead-letter-exchangeS\0\0\0\0'));
  assert.equal(changesIn((await check({ messages: 1 }, { write: WRITE })).steps), 'purge,publish,purge');
});

void test('the queue of an earlier version is replaced', async () => {
  const { said, steps } = await check({ matches: isOld }, { write: WRITE });
  assert.deepEqual([said, changesIn(steps)], ['ok write', 'delete,publish,purge']);
});

void test('a queue of somebody else is left alone', async () => {
  for (const behavior of [
    { matches: () => false, messages: 5 },
    { matches: isOld, consumers: 1 },
  ]) {
    const { said, steps } = await check(behavior, { write: WRITE });
    assert.match(said, /^denied .*write_check\.name/);
    assert.equal(changesIn(steps), '');
  }
});

void test('without permission to read its queue, the check publishes nothing', async () => {
  const refuses = ['declare', 403, "ACCESS_REFUSED - read access to queue 'a' refused"] as const;
  const { said, steps } = await check({ refuses }, { write: WRITE });
  assert.match(said, /^denied .*configure and read/);
  assert.equal(changesIn(steps), '');
});

void test('a message that our own full queue rejects is no outage', async () => {
  assert.match((await check({ confirms: false, messages: 2 }, APART)).said, /^denied .*overflow/);
  assert.match((await check({ confirms: false, messages: 1 }, APART)).said, /^failed/);
});
