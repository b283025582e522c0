import assert from 'node:assert/strict';
import { once } from 'node:events';
import { test } from 'node:test';
import { MessageChannel, Worker } from 'node:worker_threads';

import { link } from './rpc.ts';

interface Served {
  /** Declared by the type, but not served. */
  missing(): void;
  add(a: number, b: number): number;
  refuse(): void;
  never(): Promise<void>;
  bytes(size: number): Uint8Array;
  untilAborted(name: string, signal: AbortSignal): Promise<string>;
}

const pair = (deadlineMs = 2000) => {
  const { port1, port2 } = new MessageChannel();
  const served = {
    add: (a: number, b: number) => a + b,
    refuse: () => {
      throw Object.assign(new Error('not today'), { code: 'closed' });
    },
    never: () => new Promise<void>(() => undefined),
    untilAborted: async (name: string, signal: AbortSignal) => {
      if (!signal.aborted) await once(signal, 'abort');
      return `${name} ended`;
    },
    bytes: (size: number) => new Uint8Array(size).fill(7),
  };
  link<object>(port2, served);
  const client = link<Served>(port1, {}, { deadlineMs });
  return { client, close: () => port1.close() };
};

test('returns results, keeps the code of an error, and rejects unknown methods', async () => {
  const { client, close } = pair();
  assert.equal(await client.remote.add(2, 3), 5);
  await assert.rejects(client.remote.refuse(), { message: 'not today', code: 'closed' });
  await assert.rejects(client.remote.missing(), { code: 'no-method' });
  assert.equal((await client.remote.bytes(1_000_000)).length, 1_000_000);
  close();
});

test('rejects a call without a reply at its deadline', async () => {
  const { client, close } = pair(20);
  await assert.rejects(client.remote.never(), { code: 'deadline' });
  close();
});

test('sets no deadline for a call with a signal, and aborts the signal of the remote method', async () => {
  const { client, close } = pair(20);
  const asking = new AbortController();
  const pending = client.remote.untilAborted('a', asking.signal);
  await assert.rejects(client.remote.never(), { code: 'deadline' }); // waits for one deadline
  asking.abort();
  assert.equal(await pending, 'a ended');
  assert.equal(await client.remote.untilAborted('b', AbortSignal.abort()), 'b ended');
  close();
});

test('rejects calls in flight and later ones when the other end dies', async () => {
  const worker = new Worker('setInterval(() => {}, 1000)', { eval: true });
  const client = link<Served>(worker, {});
  const pending = client.remote.add(1, 2);
  worker.once('exit', () => client.fail(new Error('the thread died')));
  const exit = once(worker, 'exit');
  await worker.terminate();
  await exit;
  await assert.rejects(pending, { message: 'the thread died' });
  await assert.rejects(client.remote.add(1, 2), { message: 'the thread died' });
});

test('a value that cannot cross threads rejects its own call, and no other', async () => {
  const { port1, port2 } = new MessageChannel();
  link(port2, { echo: (value: unknown) => value, makeFunction: () => () => 1 });
  const { remote } = link<{ echo(value: unknown): unknown; makeFunction(): unknown }>(port1, {});
  const other = remote.echo('fine');
  await assert.rejects(
    remote.echo(() => 1),
    /could not be cloned/,
  );
  await assert.rejects(remote.makeFunction(), /could not be cloned/);
  assert.equal(await other, 'fine');
  port1.close();
});

test('replies go to their own calls, in whatever order the other end finishes them', async () => {
  const { port1, port2 } = new MessageChannel();
  const held = new Map<number, PromiseWithResolvers<string>>();
  link(port2, {
    hold: (id: number) => {
      const reply = Promise.withResolvers<string>();
      held.set(id, reply);
      return reply.promise;
    },
    release: (id: number) => held.get(id)?.resolve(`reply ${id}`),
  });
  const { remote } = link<{ hold(id: number): Promise<string>; release(id: number): void }>(port1, {});
  const ids = Array.from({ length: 50 }, (_, i) => i);
  const replies = ids.map((id) => remote.hold(id));
  for (const id of ids.toReversed()) await remote.release(id);
  assert.deepEqual(
    await Promise.all(replies),
    ids.map((id) => `reply ${id}`),
  );
  port1.close();
});

test('both ends of a link can call each other, and measure how long each call takes', async () => {
  const { port1, port2 } = new MessageChannel();
  const measured: string[] = [];
  const note = (method: string, ms: number): void => void measured.push(`${method} ${ms >= 0}`);
  const one = link<{ right(): string }>(port1, { left: () => 'left' }, { onLatency: note });
  const other = link<{ left(): string; missing(): void }>(
    port2,
    { right: () => 'right' },
    { onLatency: note },
  );
  assert.deepEqual(await Promise.all([one.remote.right(), other.remote.left()]), ['right', 'left']);
  await assert.rejects(other.remote.missing(), { code: 'no-method' });
  assert.deepEqual(measured.toSorted(), ['left true', 'missing true', 'right true']);
  port1.close();
});

test('ignores a reply after the deadline, and serves the next call', async (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { port1, port2 } = new MessageChannel();
  const late = Promise.withResolvers<string>();
  link(port2, { late: () => late.promise, soon: () => 'soon' });
  const { remote } = link<{ late(): Promise<string>; soon(): string }>(port1, {});
  const call = assert.rejects(remote.late(), {
    code: 'deadline',
    message: 'late was not answered within 8000 ms',
  });
  t.mock.timers.tick(8000);
  await call;
  late.resolve('late');
  assert.equal(await remote.soon(), 'soon');
  port1.close();
});
