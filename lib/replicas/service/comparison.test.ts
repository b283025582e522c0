import assert from 'node:assert/strict';
import { tmpdir } from 'node:os';
import { test } from 'node:test';

import { Objects } from '#lib/storage/objects.ts';
import type { ObjectRow } from '#lib/storage/state/object-store.ts';

import type { Digests } from '../digests.ts';
import { createComparison } from './comparison.ts';

/** @param answer that of the other replica; null: it is silent */
const start = (name: string, answer: Digests | null, rows: readonly ObjectRow[] = []) => {
  const world = { now: 0, others: [name === 'a' ? 'b' : 'a'] };
  const objects = new Objects(tmpdir(), rows, async () => undefined);
  const call = async (): Promise<Digests> => answer ?? Promise.reject(new Error('silent'));
  const others = () => world.others.map((other) => ({ name: other, call }));
  const compare = createComparison(
    { objects, calls: new Map(), others, digestOf: (text) => text, isActing: () => true },
    name,
    () => world.now,
  );
  return { world, objects, compare };
};

test('only a lasting difference is reported, by its part', async (t) => {
  const { mock } = t.mock.method(console, 'error', () => undefined);
  const { world, compare } = start('a', { notify: '1', clusters: '1' });
  for (const [now, notify] of [
    [0, '2'],
    [100_000, '1'],
    [110_000, '2'],
    [220_000, '2'],
    [230_000, '2'],
  ] as const) {
    assert.equal(mock.callCount(), 0);
    world.now = now;
    assert.equal(await compare({ notify, clusters: '1' }), false);
  }
  assert.deepEqual(
    mock.calls.map((call) => call.arguments[0]),
    ['quorate: notify: The leader a differs from b.'],
  );
});

test('a successor knows the files of a leader that it never met, until that is removed', async () => {
  const a = start('a', null);
  await a.compare({ 'rule file x': '1' });
  await a.objects.flush();
  const b = start('b', null, a.objects.stored());
  assert.equal(await b.compare({}), true);
  assert.equal(await b.compare({ 'rule file x': '1' }), false);
  b.world.others = [];
  assert.equal(await b.compare({}), false);
});
