import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { FieldValue } from '#lib/model/clusters/reading.ts';

import { createDepartures } from './departures.ts';

const make = (departures = createDepartures()) => {
  return (at: number, node: string, fields: Readonly<Record<string, FieldValue>>): string[] => {
    const reading = { node, endpoint: 'members', sentAt: at, observedAt: at, error: null, isDenied: false };
    departures.take({ ...reading, fields });
    return [...departures.departed()];
  };
};
const list = (...ids: string[]): FieldValue =>
  ids.map((id) => ({ id, otherId: null, name: id, isLearner: false, urls: [], peerUrls: [] }));

test('a member that leaves is gone until the others list it again', () => {
  const take = make();
  assert.deepEqual(take(0, 'db-1', { memberId: 'a', left: null }), []);
  assert.deepEqual(take(1000, 'db-1', { memberId: 'a', left: ['a'] }), ['db-1'], 'by its configured name');
  assert.deepEqual(
    take(2000, 'db-2', { members: list('a', 'b'), left: null }),
    ['db-1'],
    'b hasn’t heard yet',
  );
  assert.deepEqual(take(60_000, 'db-2', { members: list('a', 'b'), left: ['a'] }), ['db-1'], 'it is leaving');
  assert.deepEqual(take(90_000_000, 'db-2', { members: list('b') }), ['db-1'], 'the group has forgotten it');
  assert.deepEqual(take(90_001_000, 'db-2', { members: list('a', 'b') }), []);
});

test('the name of a replaced member is forgotten, and that of one that has left isn’t', () => {
  const departures = createDepartures();
  const take = make(departures);
  take(0, 'db-1', { memberId: 'a', left: ['a'] });
  take(0, 'db-2', { memberId: 'b' });
  departures.keep(['db-3']);
  assert.deepEqual(take(1000, 'db-3', { left: ['a', 'b'] }), ['db-1', 'b']);
});
