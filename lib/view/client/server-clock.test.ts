import assert from 'node:assert/strict';
import { test } from 'node:test';

import { browserNow } from './server-clock.ts';

test('data keeps ageing after the browser’s clock was set back, and ages during its sleep', (t) => {
  const HOUR = 3_600_000;
  let now = Date.now() + 5 * HOUR;
  t.mock.method(Date, 'now', () => now);
  const receivedAt = browserNow();
  const ages = [-2 * HOUR, 1000, HOUR].map((ms) => {
    now += ms;
    return browserNow() - receivedAt;
  });
  assert.deepEqual(ages, [0, 1000, HOUR + 1000]);
});
