import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';

import { createPacking, createUnpacking } from './packed-series.ts';

const batchOf = (at: number, ...sets: Labels[]): SeriesBatch => ({
  at,
  values: sets.map((labels, i) => ({ labels, value: i === 0 ? Number.NaN : at + i })),
  stale: at % 2 === 0 ? [] : [{ __name__: `gone_${at}` }],
});

const [a, b, c] = [{ __name__: 'a' }, { __name__: 'b', node: '"ü"' }, { __name__: 'c' }];

test('batches arrive as they were, also if only some of their label sets are those of an earlier one', () => {
  const [{ pack }, unpack] = [createPacking(), createUnpacking()];
  const parts = [
    [batchOf(1, a, b), batchOf(2, a, c), batchOf(3, a)],
    [batchOf(4), batchOf(5, a, b)],
    [batchOf(6, a, b), batchOf(7)],
  ];
  const arrived = parts.flatMap((batches) => unpack(structuredClone(pack(batches))));
  assert.deepEqual(
    arrived.map(([batch]) => batch),
    parts.flat(),
  );
  const refs = arrived.map(([, each]) => each);
  assert.deepEqual(
    refs.map((each) => refs.indexOf(each)),
    [0, 1, 2, 3, 4, 4, 3],
    'only equal labels share references',
  );
});

test('labels are sent once for as long as they are used', () => {
  const { pack } = createPacking();
  pack([batchOf(0, a, b), batchOf(0, c)]);
  for (let at = 15_000; at < 600_000; at += 15_000)
    assert.equal(pack([batchOf(at, a, b), batchOf(at, c)]).added.json, '[]');
});

test('the table stays small while writers come and go', () => {
  const [{ pack }, unpack] = [createPacking(), createUnpacking()];
  for (let round = 0; round < 200; round += 1) {
    const batches = [batchOf(round * 15_000, a), batchOf(round * 15_000, { node: String(round) })];
    const packed = pack(batches);
    assert.ok(packed.added.first < 20);
    assert.deepEqual(
      unpack(packed).map(([batch]) => batch),
      batches,
    );
  }
});

test('the table stays small while a writer keeps changing its series', () => {
  const [{ pack }, unpack] = [createPacking(), createUnpacking()];
  for (let at = 0; at < 60; at += 1) {
    const batch = batchOf(at, a, ...Array.from({ length: 1000 }, (_, i) => ({ node: `${at}-${i}` })));
    const packed = pack([batch]);
    assert.ok(packed.added.first < 20);
    assert.deepEqual(unpack(packed)[0]?.[0], batch);
  }
});
