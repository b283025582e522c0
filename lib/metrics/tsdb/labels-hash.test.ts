import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';

import { areSameLabels, labelsHash, placeIn } from './labels-hash.ts';
import { SeriesIndex } from './series-index.ts';

/** Two label sets with the same hash. About 40,000 have such a pair among them. */
const colliding = (): readonly [Labels, Labels] => {
  const seen = new Map<number, Labels>();
  for (let n = 0; ; n += 1) {
    const labels = { __name__: 'm', n: String(n) };
    const other = seen.get(labelsHash(labels));
    if (other !== undefined) return [other, labels];
    seen.set(labelsHash(labels), labels);
  }
};

test('the order of labels doesn’t matter, but each name and value does', () => {
  const labels = { a: '1', b: '2' };
  assert.equal(labelsHash({ b: '2', a: '1' }), labelsHash(labels));
  assert.ok(areSameLabels({ b: '2', a: '1' }, labels));
  const others: Labels[] = [{ a: '2', b: '1' }, { a: '1' }, { ...labels, constructor: '' }];
  for (const other of others) assert.ok(!areSameLabels(labels, other) && !areSameLabels(other, labels));
});

test('series with the same hash stay apart in the index', () => {
  const [a, b] = colliding();
  const index = new SeriesIndex();
  const first = index.create({ clock: null, report: false, labels: a });
  assert.equal(index.find(b, null), undefined);
  const second = index.create({ clock: null, report: false, labels: b });
  assert.deepEqual([index.find(a, null), index.find(b, null)], [first, second]);
  assert.deepEqual(index.sameLabels(second), [second]);
  index.retire(first);
  assert.deepEqual([index.find(a, null), index.find(b, null)], [undefined, second]);
});

test('label sets with the same hash get different places in a map', () => {
  const [a, b] = colliding();
  const map = new Map<number, Labels>();
  for (const labels of [a, b, { ...b }, { ...a }])
    map.set(
      placeIn(map, { hash: labelsHash(labels), labels }, (entry) => entry),
      labels,
    );
  assert.deepEqual([...map.values()], [a, b]);
});
