import assert from 'node:assert/strict';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';

import { Spool } from './spool.ts';

test('deletes the oldest requests when there are too many, but not the one that is being sent', async (context) => {
  const folder = await mkdtemp(path.join(tmpdir(), 'spool-'));
  context.after(() => rm(folder, { recursive: true }));
  const spool = await Spool.open(folder, 30);
  const sent: number[] = [];
  const body = (first: number): Uint8Array => new Uint8Array(10).fill(first);
  for (const i of [1, 2, 3]) await spool.add(body(i), i);
  await spool.sendOldest(async ([first = 0]) => {
    await spool.add(body(4), 4);
    sent.push(first);
    return true;
  });
  assert.deepEqual([spool.waiting, spool.dropped], [3 + 4, 2]);
  for (const i of [5, 6]) await spool.add(body(i), i);
  assert.deepEqual([spool.waiting, spool.dropped], [4 + 5 + 6, 2 + 3]);
  while (
    await spool.sendOldest(async ([first = 0]) => {
      sent.push(first);
      return true;
    })
  );
  assert.deepEqual(sent, [1, 4, 5, 6]);
  assert.deepEqual(await readdir(folder), []);
});
