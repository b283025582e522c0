import assert from 'node:assert/strict';
import { test } from 'node:test';

import { sharedColumns } from './shared-columns.ts';

/** Each letter is a member in that zone; `-` is one without a zone. */
const columnsOf = (clusters: Record<string, string>, width = 1000) =>
  sharedColumns(
    new Map(
      Object.entries(clusters).map(([id, zones]) => [
        id,
        zones.split('').map((zone) => (zone === '-' ? {} : { zone })),
      ]),
    ),
    width,
    'zone',
  );

test('a column has room for the cluster with the most members in it', () => {
  assert.deepEqual(columnsOf({ kv: 'baabc', px: 'acc' }), {
    kind: 'zone',
    names: ['a', 'b', 'c'],
    slots: [2, 2, 2],
    clusters: new Set(['kv', 'px']),
  });
});

test('a cluster is drawn apart if a member has no zone, if it runs elsewhere, or if it is too wide', () => {
  const columns = columnsOf({ unplaced: 'ab-', kv: 'abc', far: 'xy', wide: 'aaaaaaaab', px: 'ab' });
  assert.deepEqual([columns?.clusters, columns?.slots], [new Set(['kv', 'px']), [1, 1, 1]]);
});

test('one zone, one cluster or a narrow screen make no columns', () => {
  assert.equal(columnsOf({ kv: 'aaa', px: 'aa' }), null);
  assert.equal(columnsOf({ kv: 'abc' }), null);
  assert.equal(columnsOf({ kv: 'abc', px: 'abc' }, 300), null);
});
