import assert from 'node:assert/strict';
import { test } from 'node:test';

import { recentValues } from './recent-values.ts';

test('a value stays while it is used, and those of servers that are gone don’t pile up', (t) => {
  let hours = 1;
  t.mock.method(performance, 'now', () => hours * 3_600_000);
  const values = recentValues<object>();
  const use = (key: string): object => values.memo(key, { context: () => ({}) });
  const first = use('used');
  for (; hours < 2000; hours += 1) {
    use(`gone-${hours}`);
    assert.equal(use('used'), first);
  }
  assert.ok(values.size < 300, `${values.size} are kept`);
});
