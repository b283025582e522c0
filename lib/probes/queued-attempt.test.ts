import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setImmediate } from 'node:timers/promises';

import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { NotSent } from '#lib/runtime/network/gate/send.ts';
import type { Kept } from '#lib/runtime/network/gate/send.ts';
import { WRITE } from '#lib/systems/testdata/client-check.ts';

import type { Attempt, ClientError } from './client-attempt.ts';
import { runCheck, runStep } from './queued-attempt.ts';

const start = () => {
  const connector = createConnector();
  const place = { host: '127.0.0.1', port: 1, others: [], isTls: false, access: OPEN_ACCESS };
  const target = { kind: 'client', system: 'any', ...place, write: WRITE, fallback: null } as const;
  const sent: { readonly signal: AbortSignal; readonly finish: () => void }[] = [];
  const attemptOf = (signal: AbortSignal): Attempt => ({ clock: systemClock, connector, signal, target });
  /** Begins some requests together, and lets them time out. @returns their outcomes */
  const timeOut = async (names: string, kept: Kept = {}): Promise<string> => {
    const timeout = new AbortController();
    const attempt = attemptOf(timeout.signal);
    const read: Attempt = {
      ...attempt,
      target: { ...target, write: null, fallback: { kind: 'tcp', ...place } },
    };
    const run = ({ signal, keepOpen }: Attempt) => {
      keepOpen?.(() => kept);
      return new Promise<void>((finish) => sent.push({ signal, finish }));
    };
    const results = names
      .split(' ')
      .map((name) =>
        (name === 'step'
          ? runStep(attempt, 'write', run)
          : runCheck(name === 'read' ? read : attempt, name, run)
        ).catch((cause: ClientError | NotSent) => (cause instanceof NotSent ? 'unsent' : cause.outcome)),
      );
    timeout.abort();
    return (await Promise.all(results)).join(' ');
  };
  return { sent, attemptOf, timeOut, open: () => sent.filter(({ signal }) => !signal.aborted).length };
};

test('a write that hangs stays open, and its failure stands until it has ended', async () => {
  const { sent, open, timeOut } = start();
  for (let i = 0; i < 4; i += 1) assert.equal(await timeOut('write'), 'failed');
  assert.deepEqual([sent.length, open()], [2, 2]);
  for (const { finish } of sent) finish();
  await setImmediate();
  await timeOut('write');
  assert.deepEqual([sent.length, open()], [3, 1]);
});

test('a read that wasn’t sent doesn’t fail', async () => {
  const { sent, timeOut } = start();
  for (let i = 0; i < 3; i += 1) assert.equal(await timeOut('write read'), 'failed unsent');
  assert.equal(sent.length, 2);
});

test('reads that hang leave room for one write', async () => {
  const { sent, timeOut } = start();
  await timeOut('read');
  assert.deepEqual(
    [await timeOut('read write'), await timeOut('write'), sent.length],
    ['failed failed', 'failed', 3],
  );
  const late = start();
  for (const name of ['read', 'read', 'write']) assert.equal(await late.timeOut(name), 'failed');
});

test('a request that returns because it was closed hasn’t been answered', async () => {
  const { sent, attemptOf, timeOut } = start();
  for (let i = 0; i < 2; i += 1) await timeOut('write');
  attemptOf(AbortSignal.abort()).connector.gate.endWaits();
  for (const { finish } of sent) finish();
  await setImmediate();
  for (let i = 0; i < 2; i += 1) await timeOut('write');
  assert.equal(sent.length, 3);
});

test('behind a request to which nothing has come back, the server is unreachable', async () => {
  const { timeOut } = start();
  for (let i = 0; i < 3; i += 1) assert.equal(await timeOut('write', { isUnreached: true }), 'unreachable');
});

test('a step that hangs stays open, although its check is begun twice and its other steps are answered', async () => {
  const { sent, open, attemptOf, timeOut } = start();
  for (let i = 0; i < 4; i += 1) {
    await runStep(attemptOf(new AbortController().signal), 'lookup', async () => undefined);
    assert.equal(await timeOut('step step'), 'failed failed');
  }
  assert.deepEqual([sent.length, open()], [2, 2]);
});
