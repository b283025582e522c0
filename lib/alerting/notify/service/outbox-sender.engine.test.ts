import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, test } from 'node:test';
import type { TestContext } from 'node:test';
import { zstdCompressSync } from 'node:zlib';

import { firing } from '#lib/alerting/receivers/testdata/vendor.ts';
import { refusal } from '#lib/model/refusal.ts';
import { logFailedTasks } from '#lib/runtime/testdata/failed-tasks.ts';
import { createStateLog } from '#lib/storage/state-log.ts';
import type { Attempt, OutboxRow } from '#lib/storage/state/state-store.ts';

import type { Receiver } from '../route.ts';
import { createNotificationSender } from './notification-sender.ts';
import { OutboxSender } from './outbox-sender.ts';

const START = Date.parse('2026-03-01T00:00:00Z');
const sender = createNotificationSender();
after(() => sender.close());

/**
 * Starts an outbox and a webhook server. The server responds to a message whose key is a status with that status,
 * and accepts all others.
 */
const start = async (t: TestContext, onRequest: (clock: { now: number }) => void = () => undefined) => {
  const clock = { now: START, wall: () => clock.now, mono: () => clock.now };
  const requests: string[] = [];
  const attempts: Attempt[] = [];
  const faults = { isRefusing: false, throwsFor: '' };
  const stopping = new AbortController();
  const server = createServer((request, response) => {
    const key = String(request.headers['idempotency-key']);
    requests.push(key);
    onRequest(clock);
    response
      .writeHead(Number(key) || 200, key === '429' ? { 'retry-after': '60' } : {})
      .end(key.replace(/^errcode (.*)/, '{"errcode":$1}'));
  });
  server.listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const hook = {
    kind: 'webhook',
    settings: { url: `http://127.0.0.1:${port}/` },
    sendResolved: true,
    maxAlerts: 0,
    authorization: null,
    timeoutMs: 5000,
  };
  const receiver: Receiver = { id: 'ops', name: 'ops', integrations: [hook, { ...hook, kind: 'wecom' }] };
  const log = createStateLog({
    clock,
    boot: 'b',
    monitor: 'm',
    signal: stopping.signal,
    commit: (change) => {
      if (faults.isRefusing) throw refusal('change-refused', 'constraint failed');
      attempts.push(...(change.attempts ?? []));
      return Promise.resolve();
    },
  });
  /** A group whose messages are withdrawn writes the last one again. */
  const newest = new Map<string, OutboxRow>();
  const outbox: OutboxSender = new OutboxSender({
    clock,
    random: () => 0,
    log,
    sender,
    links: { tokenFor: () => 'token', keyOf: () => null },
    receiverOf: (id) => (id === 'ops' ? receiver : undefined),
    signal: stopping.signal,
    incidentMessageOf: ({ key }) => (key === faults.throwsFor ? assert.fail('a bug') : null),
    firesAny: () => false,
    onEnd: () => ({}),
    isOutdated: () => false,
    refreshed: (stored) => stored,
    onWithdrawn: (stored) => {
      newest.set(stored.groupId, { ...stored, state: 'waiting' });
      return {};
    },
    rewrite: async () => {
      outbox.add([...newest.values()]);
      newest.clear();
    },
    onStored: () => undefined,
  });
  t.after(() => {
    stopping.abort();
    server.close();
    server.closeAllConnections();
  });
  const turn = (): Promise<void> => {
    outbox.turn();
    return outbox.idle();
  };
  return { clock, requests, attempts, log, outbox, turn, faults, stopping };
};

const row = (key: string, at: number): OutboxRow => ({
  key,
  receiver: 'ops',
  webhook: 0,
  groupId: key,
  payload: zstdCompressSync(JSON.stringify(firing)),
  alerts: [],
  state: 'waiting',
  attempts: 0,
  nextAt: at,
  createdAt: at,
  settledAt: null,
  lastError: null,
});

test('a group whose messages are rejected does not delay the other groups of its webhook', async (t) => {
  const { outbox, turn, requests } = await start(t, (clock) => (clock.now += 10_000));
  outbox.add(['500', 'b', 'c'].map((key) => row(key, START)));
  for (let i = 0; i < 4; i += 1) await turn();
  assert.deepEqual(requests.slice(0, 3).sort(), ['500', 'b', 'c']);
});

test('a message is sent again if the service reports its rate limit with status 200', async (t) => {
  const { outbox, turn, attempts } = await start(t);
  const payload = zstdCompressSync(JSON.stringify(firing));
  outbox.add(['errcode 45009', 'errcode 93000'].map((key) => ({ ...row(key, START), webhook: 1, payload })));
  await turn();
  await turn();
  assert.deepEqual(attempts.map(({ key, state }) => `${key} ${state}`).sort(), [
    'errcode 45009 waiting',
    'errcode 93000 failed',
  ]);
});

test('after the clock went back, messages are neither delayed nor retried without a pause', async (t) => {
  const { clock, log, outbox, turn, requests, attempts } = await start(t);
  await log.apply(() => ({ change: { outbox: [row('x', START)] }, result: undefined }));
  clock.now = START - 3_600_000;
  outbox.add([row('500', START)]);
  await turn();
  await turn();
  assert.deepEqual(requests, ['500'], 'sent at once, then it waits');
  assert.equal(attempts[0]?.nextAt, clock.now + 1000);
  clock.now += 1000;
  await turn();
  assert.deepEqual(requests, ['500', '500']);
});

test('gives up on permanent errors immediately, and retries after temporary ones', async (t) => {
  const { clock, outbox, turn, attempts } = await start(t);
  for (const status of ['400', '404', '302', '503', '429', 'waits for the rate limit']) {
    outbox.add([row(status, START)]);
    await turn();
  }
  assert.deepEqual(
    attempts.map(({ key, state, nextAt }) => [key, state, nextAt - clock.now]),
    [
      ['400', 'failed', 0],
      ['404', 'failed', 0],
      ['302', 'failed', 0],
      ['503', 'waiting', 1000],
      ['429', 'waiting', 60_000],
    ],
  );
});

test('a newer message of the group replaces a failed one, even if it omits resolved alerts', async (t) => {
  const { outbox, turn, requests, attempts } = await start(t);
  outbox.add([{ ...row('500', START), groupId: 'g', alerts: ['a', 'b'] }]);
  await turn();
  outbox.add([{ ...row('other', START), groupId: 'h', alerts: ['b'] }]);
  outbox.add([{ ...row('newest', START), groupId: 'g', alerts: ['a', 'c'] }]);
  for (let i = 0; i < 4; i += 1) await turn();
  assert.deepEqual(requests.toSorted(), ['500', 'newest', 'other']);
  assert.deepEqual(attempts.map(({ key, state }) => `${key} ${state}`).toSorted(), [
    '500 failed',
    '500 waiting',
    'newest failed',
    'newest sent',
    'other sent',
  ]);
});

test('holds a group longer after every failure in a row, and not at all after a success', async (t) => {
  const { clock, outbox, turn } = await start(t);
  const send = async (key: string): Promise<number> => {
    outbox.add([{ ...row(key, clock.now), groupId: 'g' }]);
    await turn();
    const from = clock.now;
    while (outbox.isHeld('g')) clock.now += 500;
    return clock.now - from;
  };
  assert.deepEqual([await send('400'), await send('404'), await send('410')], [1000, 2000, 4000]);
  assert.ok(!outbox.isHeld('other'));
  assert.deepEqual([await send('good'), await send('400')], [0, 1000]);
  clock.now -= 3_600_000;
  assert.ok(!outbox.isHeld('g'), 'the clock went back');
});

test('retries wait twice as long each time, up to 15 s, and end after a day', async (t) => {
  const { clock, outbox, turn, attempts } = await start(t);
  outbox.add([row('503', START)]);
  for (let i = 0; i < 11; i += 1) {
    await turn();
    clock.now += 20_000;
  }
  const waits = attempts.map(({ nextAt }, i) => (nextAt - START - i * 20_000) / 1000);
  assert.deepEqual(waits, [1, 2, 4, 8, 15, 15, 15, 15, 15, 15, 15]);
  clock.now = START + 86_400_000;
  await turn();
  assert.deepEqual([attempts.at(-1)?.state, attempts.at(-1)?.attempts], ['failed', 12]);
  assert.equal(outbox.waitingFor('ops', 0), 0);
});

test('of a long backlog only the newest message of each group is sent, the others are given up', async (t) => {
  const { outbox, turn, requests, attempts } = await start(t);
  const backlog = Array.from({ length: 24 }, (_, i) => ({
    ...row(`m${i}`, START + i),
    groupId: i % 2 === 0 ? 'even' : 'odd',
  }));
  outbox.add(backlog);
  for (let i = 0; i < 4; i += 1) await turn();
  assert.deepEqual(requests, ['m22', 'm23']);
  assert.equal(attempts.filter(({ state }) => state === 'failed').length, 24);
  assert.equal(outbox.waitingFor('ops', 0), 0);
});

test('the messages of a group are sent in order, each after the one before it', async (t) => {
  const { clock, outbox, turn, requests } = await start(t);
  const inGroup = (key: string, at: number): OutboxRow => ({ ...row(key, at), groupId: 'g' });
  outbox.add([inGroup('first', START + 50), inGroup('second', START), inGroup('third', START + 10)]);
  clock.now = START + 100;
  for (let i = 0; i < 3; i += 1) await turn();
  assert.deepEqual(requests, ['first', 'second', 'third']);
});

test('a message to a receiver that was removed from the configuration is given up without a request', async (t) => {
  const { outbox, turn, requests, attempts } = await start(t);
  outbox.add([
    { ...row('a', START), receiver: 'gone' },
    { ...row('b', START), webhook: 7 },
  ]);
  await turn();
  assert.deepEqual(requests, []);
  assert.deepEqual(
    attempts.map(({ state, lastError }) => [state, lastError]),
    Array(2).fill(['failed', 'its receiver was removed from the configuration']),
  );
});

const stored = (more: object) => zstdCompressSync(JSON.stringify({ ...firing, ...more }));
const ofSeverity = (key: string, severity: string): OutboxRow => ({
  ...row(key, START),
  payload: stored({ alerts: [{ ...firing.alerts[0], labels: { severity } }] }),
});

test('a critical message starts while warnings wait, and takes the earlier one of its group along', async (t) => {
  const { outbox } = await start(t);
  const send = t.mock.method(sender, 'send');
  outbox.add(Array.from({ length: 12 }, (_, i) => ofSeverity(`w${i}`, 'warning')));
  outbox.turn();
  outbox.add([ofSeverity('page', 'critical'), { ...ofSeverity('worse', 'critical'), groupId: 'w11' }]);
  outbox.turn();
  assert.equal(
    send.mock.calls.map((call) => call.arguments[0]?.key).join(),
    'w0,w1,w2,w3,w4,w5,w6,w7,w11,page',
  );
  while (!outbox.isEmpty()) await outbox.idle();
});

test('a waiting message follows its integration, and goes to no other that has taken its position', async (t) => {
  const { outbox, turn } = await start(t);
  const send = t.mock.method(sender, 'send');
  outbox.add(
    ['wecom/0', 'slack/0'].map((integration) => ({
      ...row(integration, START),
      payload: stored({ integration, dedupKey: 'k' }),
    })),
  );
  await turn();
  assert.deepEqual(
    send.mock.calls.map(({ arguments: [{ kind, dedupKey, message }] }) => [
      kind,
      dedupKey,
      'dedupKey' in message,
    ]),
    [['wecom', 'k', false]],
  );
});

let monotonicMs = performance.now();

/** Lets so much time pass that `taskFailed` logs the next failure as a new one. */
const logAnew = (t: TestContext): string[] => {
  monotonicMs += 3_600_000;
  t.mock.method(performance, 'now', () => monotonicMs);
  return logFailedTasks(t);
};

test('a message whose sending throws is reported, backs off, and holds up no other', async (t) => {
  const { clock, outbox, turn, requests, attempts, faults } = await start(t);
  const failed = logAnew(t);
  faults.throwsFor = 'bad';
  outbox.add([row('bad', START), row('other', START)]);
  await turn();
  await turn();
  assert.deepEqual(failed, ['sending notifications: a bug']);
  assert.deepEqual(
    attempts.filter(({ key }) => key === 'bad').map(({ state, nextAt }) => [state, nextAt - START]),
    [['waiting', 1000]],
  );
  outbox.add([{ ...row('newer', START), groupId: 'bad' }]);
  for (let i = 0; i < 3; i += 1) {
    clock.now += 1000;
    await turn();
  }
  assert.deepEqual(requests, ['other', 'newer']);
});

test('a stored message that can’t be read is given up without being quoted, and holds up no other', async (t) => {
  const { outbox, turn, requests, attempts } = await start(t);
  const failed = logAnew(t);
  const payloads = [Buffer.from('not compressed'), zstdCompressSync('hunter2'), zstdCompressSync('{}')];
  outbox.add([
    ...payloads.map((payload, i) => ({ ...row(`bad${i}`, START), groupId: 'g', payload })),
    { ...row('good', START), groupId: 'g' },
  ]);
  for (let i = 0; i < 4; i += 1) await turn();
  assert.deepEqual(requests, ['good']);
  const reason = 'the stored message can’t be read';
  assert.deepEqual(
    attempts.map(({ state, lastError }) => [state, lastError]),
    [...payloads.map(() => ['failed', reason]), ['sent', null]],
  );
  assert.deepEqual(failed, [`sending notifications: ${reason}`]);
});

test('a message whose outcome the store refuses is reported, and sent again after a pause', async (t) => {
  const { clock, outbox, turn, requests, faults } = await start(t);
  const failed = logAnew(t);
  faults.isRefusing = true;
  outbox.add([row('a', START)]);
  await turn();
  await turn();
  assert.deepEqual(requests, ['a']);
  assert.ok(failed.includes('sending notifications: constraint failed'));
  faults.isRefusing = false;
  clock.now += 1000;
  await turn();
  assert.deepEqual([requests, outbox.isEmpty()], [['a', 'a'], true]);
});

test('reports that the store refuses to drop a replaced message', async (t) => {
  const { outbox, turn, faults } = await start(t);
  outbox.add([row('500', START)]);
  await turn();
  const failed = logAnew(t);
  faults.isRefusing = true;
  outbox.add([{ ...row('newer', START), groupId: '500' }]);
  await turn();
  assert.ok(failed.includes('sending notifications: constraint failed'));
});

test('a message that shutdown interrupts is no failure of the task', async (t) => {
  const { outbox, faults, stopping } = await start(t);
  const failed = logAnew(t);
  faults.isRefusing = true;
  outbox.add([row('a', START), { ...row('b', START), receiver: 'gone' }]);
  outbox.turn();
  stopping.abort();
  await outbox.idle();
  assert.deepEqual(
    failed.filter((line) => line.startsWith('sending')),
    [],
  );
  assert.equal(outbox.waitingFor('ops', 0), 1);
});
