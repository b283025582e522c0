import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renamesOf } from './renames.ts';

const SEED = '10.0.0.2:2379';
const plan = {
  members: [
    { node: 'n1', address: '10.0.0.1:2379', names: ['101'] },
    { node: 'n2', address: SEED, names: ['102'] },
  ],
};
const renames = (node: string, seeds: [string, string][]) =>
  renamesOf({ members: [{ node, leader: 'n1' }] } as never, plan as never, new Map(seeds));

test('the id of a leader is renamed although the seed’s last status already has its name', () => {
  const found = renames(SEED, [[SEED, '102']]);
  assert.deepEqual([found.get(SEED), found.get('101')], ['n2', 'n1']);
});

test('a later plan with the same members renames nothing', () => {
  assert.equal(renames('n2', []).size, 0);
});
