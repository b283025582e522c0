import assert from 'node:assert/strict';
import path from 'node:path';
import { after, test } from 'node:test';
import { Worker } from 'node:worker_threads';

import type { Hostile } from './testdata/hostile-thread.ts';
import { createSandbox } from './sandbox.ts';
import type { Sandbox } from './sandbox.ts';

const file = path.join(import.meta.dirname, 'testdata/hostile-thread.ts');
const opened: Sandbox<Hostile>[] = [];
after(() => Promise.all(opened.map((sandbox) => sandbox.stop())));

const open = (deadlineMs?: number): Sandbox<Hostile> => {
  const options = { resourceLimits: { maxOldGenerationSizeMb: 64 } };
  const sandbox = createSandbox<Hostile>(() => new Worker(file, options), deadlineMs);
  opened.push(sandbox);
  return sandbox;
};

test('terminates a call that never ends at its deadline, and serves the next one', async () => {
  const sandbox = open(3000);
  const endless = assert.rejects(
    sandbox.run((remote) => remote.loop()),
    { code: 'too-large', message: 'this takes longer than 3 s; send less at once' },
  );
  const next = sandbox.run((remote) => remote.echo('next'));
  await endless;
  assert.equal(await next, 'next');
});

test('terminates a call that uses too much memory, and serves the next one', async () => {
  const sandbox = open(60_000);
  await assert.rejects(
    sandbox.run((remote) => remote.grow()),
    { code: 'too-large', message: 'this needs too much memory; send less at once' },
  );
  assert.equal(await sandbox.run((remote) => remote.echo('next')), 'next');
});

test('terminates an unused worker, and starts a new one for the next call', async () => {
  const started: Worker[] = [];
  const sandbox = createSandbox<Hostile>(
    () => {
      const worker = new Worker(file);
      started.push(worker);
      return worker;
    },
    60_000,
    60_000,
    10,
  );
  opened.push(sandbox);
  const ended = new Promise((resolve) => {
    void sandbox.run((remote) => remote.echo('first')).then(() => started[0]?.once('exit', resolve));
  });
  await ended;
  assert.equal(await sandbox.run((remote) => remote.echo('next')), 'next');
  assert.equal(started.length, 2);
});

test('rejects calls in flight when it is stopped, and new calls when too many are waiting', async () => {
  const sandbox = open(60_000);
  assert.equal(await sandbox.run((remote) => remote.echo('started')), 'started');
  const calls = Array.from({ length: 20 }, () => sandbox.run((remote) => remote.loop()));
  await assert.rejects(
    sandbox.run((remote) => remote.echo('one more')),
    { code: 'unavailable', message: /20 requests of this kind wait already/ },
  );
  for (const call of calls) {
    const rejected = assert.rejects(call, { code: 'unavailable' });
    await sandbox.stop();
    await rejected;
  }
});
