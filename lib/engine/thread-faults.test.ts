import assert from 'node:assert/strict';
import { test } from 'node:test';

import { threadFault } from './thread-faults.ts';

const faultOf = (name: string, stalledMs: number, diedAt: readonly number[] = []): string | null =>
  threadFault(
    new Map([[name, { stalledMs: () => stalledMs, deaths: () => diedAt.map((at) => ({ at, reason: '' })) }]]),
    100_000,
  );

test('only threads that alerts need are at fault, and only while they hang or keep crashing', () => {
  assert.equal(faultOf('data', 4000), 'its thread data hangs');
  assert.equal(faultOf('watch', 0, [70_000, 80_000, 90_000]), 'its thread watch keeps crashing');
  assert.equal(faultOf('data', 1000, [1000, 2000, 90_000]), null);
  assert.equal(faultOf('store', 60_000), null);
  assert.equal(faultOf('history', 60_000), null);
});
