import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createRepeatedBodies } from './repeated-bodies.ts';

test('the same bytes of an endpoint are read once, until too many others were read since', () => {
  const bodies = createRepeatedBodies<object>(2);
  let reads = 0;
  const read = (endpoint: string, text: string): object =>
    bodies.of(endpoint, Buffer.from(text), () => ({ text, read: (reads += 1) }));
  const first = read('queues', 'a');
  assert.equal(read('queues', 'a'), first);
  assert.notEqual(read('queues', 'b'), first);
  assert.notEqual(read('nodes', 'a'), first, 'another endpoint has other rules');
  assert.equal(reads, 3);
  assert.deepEqual(read('queues', 'a'), { text: 'a', read: 4 });
});
