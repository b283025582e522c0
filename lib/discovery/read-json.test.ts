import assert from 'node:assert/strict';
import { test } from 'node:test';

import { readJson } from './read-json.ts';

async function* listOf(mebibytes: number) {
  yield Buffer.from('[1');
  for (let i = 0; i < mebibytes; i += 1) yield Buffer.alloc(2 ** 20, ' ');
  yield Buffer.from(']');
}

test('a response is read up to its limit, and one that never ends is refused', async () => {
  assert.deepEqual(await readJson(listOf(31), 'consul'), [1]);
  await assert.rejects(readJson(listOf(Infinity), 'consul'), /^Error: consul answered more than 32 MiB$/);
});
