import assert from 'node:assert/strict';
import { test } from 'node:test';

import { withFewerColumns } from './fewer-columns.ts';

test('the calmest places give way, and their members are still counted', () => {
  const cells = (['up', 'down', 'up', 'suspect', 'up'] as const).map((mark) => [{ mark, count: 1 }]);
  const { columns, rows } = withFewerColumns(
    {
      columns: ['a', 'b', 'c', 'd', ''].map((name) => ({ name, isDown: false })),
      rows: [{ id: 'kv', name: 'kv', status: 'degraded', level: 'degraded', quorum: null, cells }],
    },
    (names) => names.length <= 3,
  );
  assert.deepEqual(
    columns.map(({ name }) => name),
    ['b', 'd', ''],
  );
  assert.deepEqual(rows[0]?.cells, [cells[1], cells[3], [{ mark: 'up', count: 3 }]]);
});
