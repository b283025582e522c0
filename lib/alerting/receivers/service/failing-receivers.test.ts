import assert from 'node:assert/strict';
import { test } from 'node:test';

import { followFailingReceivers } from './failing-receivers.ts';

test('a receiver is reported after half a minute of failures, until one succeeds or nothing is sent any more', () => {
  const failing = followFailingReceivers();
  const reasons = (now: number, error: string | null, at = now, waiting = 0) =>
    failing([{ id: 'a', waiting, last: { state: 'failed', receiver: 'pager', at, error } }], now).map(
      ({ subject, reason }) => `${subject} ${reason}`,
    );
  assert.deepEqual(
    [reasons(0, '401'), reasons(29_000, '401'), reasons(30_000, '403')],
    [[], [], ['pager 403']],
  );
  assert.deepEqual([reasons(31_000, null), reasons(32_000, '500')], [[], []]);
  assert.deepEqual([reasons(9e6, '500', 32_000, 1), reasons(9e6, '500', 32_000)], [['pager 500'], []]);
});
