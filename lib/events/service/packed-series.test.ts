import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/labels.ts';
import type { SeriesBatch } from '#lib/model/sample.ts';

import { createPacking, createUnpacking } from './packed-series.ts';

const batchOf = (at: number, ...sets: Labels[]): SeriesBatch => ({
  at,
  values: sets.map((labels, i) => ({ labels, value: i === 0 ? Number.NaN : at })),
  stale: [{ __name__: 'gone' }],
});

test('batches arrive as they were, also if only some of their label sets are those of an earlier one', () => {
  const [a, b, c] = [{ __name__: 'a' }, { __name__: 'b', node: '"ü"' }, { __name__: 'c' }];
  const [pack, unpack] = [createPacking(), createUnpacking()];
  const batches = [batchOf(1, a, b), batchOf(2, a, c), batchOf(3, a), batchOf(4), batchOf(5, a, b)];
  const arrived = batches.map((batch) => unpack(structuredClone(pack(batch))));
  assert.deepEqual(
    arrived.map(([batch]) => batch),
    batches,
  );
  const refs = arrived.map(([, each]) => each);
  assert.deepEqual(
    refs.map((each) => refs.indexOf(each)),
    [0, 1, 2, 3, 0],
    'only equal labels share references',
  );
});
