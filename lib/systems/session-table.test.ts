import assert from 'node:assert/strict';
import { test } from 'node:test';

import * as fc from 'fast-check';

import { sessionTable } from './session-table.ts';

const session = (id: number, ageMs: number, statement: string, ...blockers: number[]) => ({
  id: String(id),
  blockers: blockers.map(String),
  user: 'app',
  client: '',
  state: 'active',
  ageMs,
  statement,
});

test('a chain comes before older sessions, and writers that wait alike share a row', () => {
  const writers = [4, 5, 6].map((id) => session(id, 1000 - id, 'INSERT', 3, id - 1));
  const { columns, rows, depths } = sessionTable([
    ...writers,
    session(3, 5000, 'ALTER', 2),
    session(1, 90_000, 'SELECT'),
    session(2, 9000, 'BEGIN'),
  ]);
  assert.deepEqual(columns, ['session', 'user', 'state', 'age', 'statement']);
  assert.deepEqual(
    rows.map((row, i) => `${depths?.[i]} ${row[0]} ${row.at(-1)}`),
    ['0 2 BEGIN', '1 3 ALTER', '2 4 +2 INSERT', '0 1 SELECT'],
  );
});

test('each session is in one row, also in a deadlock or behind one that isn’t listed', async () => {
  await fc.assert(
    fc.property(fc.array(fc.array(fc.nat(12), { maxLength: 3 }), { maxLength: 10 }), (waits) => {
      const { rows } = sessionTable(waits.map((blockers, id) => session(id, id, `s${id}`, ...blockers)));
      assert.deepEqual(
        rows.map(([id]) => Number(id)).sort((a, b) => a - b),
        [...waits.keys()],
      );
    }),
  );
});
