import assert from 'node:assert/strict';
import { test } from 'node:test';

import { signedTime } from './signed-time.ts';

test('the time of a stored snippet may be a date, lack its seconds, or be an HTTP date', () => {
  for (const text of [
    '2026-01-31',
    '2026-01-31T00:00Z',
    '2026-01-31 08:00:00+0800',
    'Sat, 31 Jan 2026 00:00:00 GMT',
  ])
    assert.equal(signedTime(text), '2026-01-31T00:00:00.000Z', text);
  for (const text of ['2026-02-30', '1', 'Invalid Date', '']) assert.equal(signedTime(text), text);
});
