import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';
import { Worker } from 'node:worker_threads';

import { eventually } from '#bench/harness/wait.ts';

import { createHost } from './host.ts';
import { createLoopCounters } from './loop-heartbeat.ts';
import type { Remote } from './rpc.ts';
import { serviceOf } from './services.ts';
import { hearTroubles } from './troubles.ts';

type Echo = { echo(text: string): string; never(): void; die(): void; spin(): void; block(): void };
const file = path.join(import.meta.dirname, 'testdata/echo-thread.ts');

const start = async (hungMs = 300_000) => {
  const loopCounters = createLoopCounters();
  const restarted: string[] = [];
  const host = createHost({
    loopCounters,
    onRestart: (_name, error) => restarted.push(error),
    onLatency: () => undefined,
  });
  const thread = await host.start({ name: 'data', options: () => ({}), hungMs }, () => new Worker(file), []);
  return { thread, remote: serviceOf<Remote<Echo>>('test', thread.remote), restarted };
};
const until = (isSo: () => boolean) => eventually(String(isSo), isSo, 60_000, 10);

test('rejects calls in flight when a thread dies, and restarts it', async () => {
  const { thread, remote, restarted } = await start();
  assert.equal(await remote.echo('a'), 'a');
  const inFlight = assert.rejects(remote.never(), /thread data died: crashed on request/);
  await remote.die();
  await inFlight;
  await until(() => restarted.length === 1);
  assert.deepEqual([restarted[0], thread.restarts(), thread.alive()], ['crashed on request', 1, true]);
  assert.equal(await remote.echo('b'), 'b');
  await thread.stop(1000);
  assert.equal(thread.alive(), false);
});

test('sets no deadline for the start of a thread', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const starting = start();
  t.mock.timers.tick(3_600_000);
  const { thread } = await starting;
  assert.equal(thread.alive(), true);
  t.mock.timers.reset();
  await thread.stop(1000);
});

test('an optional thread that can’t start at first is available later', async (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  const host = createHost({
    loopCounters: createLoopCounters(),
    onRestart: () => undefined,
    onLatency: () => undefined,
  });
  let starts = 0;
  const thread = await host.start(
    { name: 'telemetry', options: () => ({}), isOptional: true },
    () =>
      (starts += 1) === 1 ? new Worker('throw new Error("no memory")', { eval: true }) : new Worker(file),
    [],
  );
  assert.match(String(mock.calls[0]?.arguments[0]), /no memory/);
  await until(thread.alive);
  assert.equal(await serviceOf<Remote<Echo>>('test', thread.remote).echo('a'), 'a');
  await thread.stop(1000);
});

test('terminates a thread that does not stop in time', async () => {
  const { thread, restarted } = await start();
  await thread.stop(1000);
  assert.equal(thread.alive(), false);
  assert.equal(restarted.length, 0);
});

test('a thread that keeps dying is reported, and one that is restarted on purpose isn’t', async (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  const heard = new Promise((resolve) =>
    hearTroubles(({ kind, subject }) => resolve([kind, subject]), t.signal),
  );
  const { thread, remote, restarted } = await start();
  await thread.suspend(Promise.resolve());
  await until(thread.alive);
  for (const deaths of [1, 2, 3]) {
    assert.equal(mock.callCount(), 0);
    await remote.die();
    await until(() => restarted.length === deaths);
  }
  assert.deepEqual(await heard, ['thread', 'thread data']);
  await thread.stop(1000);
});

for (const hang of ['spin', 'block'] as const)
  test(`restarts a thread that hangs: ${hang}`, async (t) => {
    t.mock.timers.enable({ apis: ['setInterval'] });
    const { thread, remote, restarted } = await start(100);
    remote[hang]().catch(() => undefined);
    await until(() => {
      if (thread.deaths().length === 0) t.mock.timers.tick(1000);
      return restarted.length > 0;
    });
    assert.deepEqual(restarted, ['it hung for over 0.1 s']);
    assert.equal(await remote.echo('a'), 'a');
    await thread.stop(1000);
  });
