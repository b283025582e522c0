import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createHolds } from './holds.ts';

test('a hold lasts while it is renewed, and lapses two minutes later', () => {
  let now = 0;
  const holds = createHolds({ wall: () => now, mono: () => now });
  const selection = { node: ['a'], host: [], rack: [], zone: [] };
  const reservation = { selection, nodes: ['a'], hosts: [], isForced: false, isReleased: false };
  const plain = {
    id: 'plain',
    matchers: [],
    startsAt: 0,
    endsAt: 1000,
    createdBy: '',
    comment: '',
    reservation,
  };
  const held = { ...plain, id: 'held', reservation: { ...reservation, isHeld: true } };
  for (now = 1000; now < 600_000; now += 100_000) {
    assert.deepEqual(holds.among([plain, held]), [held]);
    holds.renew(held);
  }
  now += 20_000;
  assert.deepEqual(holds.among([plain, held]), []);
});
