import assert from 'node:assert/strict';
import { test } from 'node:test';

import { retryDelayMs } from './retry.ts';

const BACK_OFF = { minMs: 1000, maxMs: 5000 };

test('the wait doubles up to its maximum', () => {
  const waits = [1, 2, 3, 4, 5000].map((failures) => retryDelayMs(BACK_OFF, failures, {}));
  assert.deepEqual(waits, [1000, 2000, 4000, 5000, 5000]);
});

test('jitter shortens the back-off, but not the wait that a server asked for', () => {
  assert.equal(retryDelayMs(BACK_OFF, 3, { jitter: 1, requestedMs: 10 }), 2000);
  assert.equal(retryDelayMs(BACK_OFF, 3, { jitter: 1, requestedMs: 9000 }), 9000);
});
