import assert from 'node:assert/strict';
import { test } from 'node:test';

import fc from 'fast-check';

import { shortNames } from './short-names.ts';

const short = (names: string[], maxChars: number) =>
  names.map((name) => shortNames(names, maxChars).get(name));

test('a name keeps the words that tell it apart, wherever they are', () => {
  assert.deepEqual(short(['prod-eu-worker-0325', 'prod-eu-worker-0326'], 12), [
    '…worker-0325',
    '…worker-0326',
  ]);
  assert.deepEqual(short(['db1.eu.example.org', 'db2.eu.example.org'], 10), ['db1.eu…', 'db2.eu…']);
  assert.deepEqual(short(['production-orders-database', 'production-stock-database'], 9), [
    '…orders…',
    '…stock…',
  ]);
  assert.equal(short(['prod-etcd-1.example.org', 'prod-etcd-2.example.org'], 9)[0], '…etcd-1…');
  assert.deepEqual(short(['192.168.100.1:9511', '192.168.100.1:9512'], 8), ['…1:9511', '…1:9512']);
});

test('no two names get the same text, and a name is either whole or fits', () => {
  const names = fc.array(
    fc.string({ unit: fc.constantFrom('a', 'b', 'prod', '-', '1', '…', '😀'), maxLength: 14 }),
  );
  fc.assert(
    fc.property(names, fc.integer({ min: 1, max: 20 }), (all, maxChars) => {
      const shown = shortNames(all, maxChars);
      assert.equal(new Set(shown.values()).size, new Set(all).size);
      for (const [name, text] of shown) {
        assert.ok(text.isWellFormed());
        if (text !== name) assert.ok(Array.from(text).length <= maxChars && name.length > maxChars);
      }
    }),
    { seed: 1, numRuns: 300 },
  );
});

test('numbered names always fit', () => {
  const part = fc.string({ unit: fc.constantFrom('x', 'prod', '-', '.'), maxLength: 12 });
  fc.assert(
    fc.property(part, part, fc.array(fc.integer({ min: 1000, max: 9999 })), (before, after, numbers) => {
      const names = numbers.map((number) => `${before}-${number}-${after}`);
      for (const text of shortNames(names, 8).values()) assert.ok(text.length <= 8, text);
    }),
    { seed: 1 },
  );
});
