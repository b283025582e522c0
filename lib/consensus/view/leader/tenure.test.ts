import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Leadership } from './claims.ts';
import { createTenure } from './tenure.ts';

const leads = (node: string, term: string): Leadership => ({
  state: 'one',
  node,
  term: { kind: 'term', text: term, major: term, minor: null },
  claims: [],
});
const without = (state: 'none' | 'unknown'): Leadership => ({
  state,
  node: null,
  term: null,
  claims: [],
});

test('a leader keeps its start through a moment without responses, and gets a new one in a new term', () => {
  const tenure = createTenure(null);
  assert.equal(tenure.follow(leads('a', '4'), 1000, 1000).since, 1000);
  assert.equal(tenure.follow(without('unknown'), 2000, 2000).since, null);
  assert.equal(tenure.follow(leads('a', '4'), 3000, 3000).since, 1000);
  assert.equal(tenure.follow(leads('a', '5'), 4000, 4000).since, 4000, 'it was elected again');
  assert.equal(tenure.follow(leads('b', '5'), 5000, 5000).since, 5000);
});

test('too few responses do not make a group leaderless', () => {
  const tenure = createTenure(null);
  tenure.follow(without('none'), 0, 0);
  assert.equal(tenure.isLeaderlessFor(2000, 1999), false);
  assert.equal(tenure.isLeaderlessFor(2000, 2000), true);
  tenure.follow(without('unknown'), 2500, 2500);
  assert.equal(tenure.isLeaderlessFor(2000, 3000), true, 'one late response doesn’t end the outage');
  assert.equal(tenure.isLeaderlessFor(2000, 9000), false);
});

test('a leader from before a restart keeps its start, even if its term was not known', () => {
  const tenure = createTenure({ ...leads('a', '4'), term: null, since: 500 });
  assert.deepEqual(tenure.leader(), { node: 'a', term: null, since: 500 });
  assert.equal(tenure.follow(leads('a', '4'), 9000, 9000).since, 500);
  assert.equal(tenure.follow(leads('a', '5'), 9500, 9500).since, 9500, 'its term is known by now');
});
