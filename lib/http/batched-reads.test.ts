import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createBatchedReads } from './batched-reads.ts';

test('readers of one key share a read, but never one that began before they asked', async () => {
  const batched = createBatchedReads<number>();
  let reads = 0;
  let late: Promise<number> | undefined;
  const read = async (): Promise<number> => {
    late ??= batched('a', read);
    return (reads += 1);
  };
  assert.deepEqual(await Promise.all(['a', 'a', 'b'].map((key) => batched(key, read))), [1, 1, 2]);
  assert.equal(await late, 3);
  await assert.rejects(
    batched('a', () => Promise.reject(new Error('busy'))),
    /busy/,
  );
  assert.equal(await batched('a', read), 4);
});
