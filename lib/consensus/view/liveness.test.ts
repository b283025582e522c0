import assert from 'node:assert/strict';
import { test } from 'node:test';

import { correctLiveness } from './liveness.ts';
import type { NodeLiveness } from './liveness.ts';

const DOWN: NodeLiveness = { state: 'down', withheld: false, since: 1000 };
const corrected = (liveness: NodeLiveness, reportedAt?: number) =>
  correctLiveness(() => liveness, new Map(reportedAt === undefined ? [] : [['a', reportedAt]]));

test('a member that has reported its status since it was called down is alive', () => {
  assert.equal(corrected(DOWN).isAlive('a'), false);
  assert.equal(corrected(DOWN, 1000).isAlive('a'), false, 'it reported before it went down');
  assert.equal(corrected(DOWN, 1001).isAlive('a'), true);
  assert.equal(corrected(DOWN, 1001).stateOf('a'), 'up');
  assert.equal(corrected({ ...DOWN, state: 'suspect' }, 1001).stateOf('a'), 'up');
});

test('a member that its peers still reach is up, whatever this monitor hears', () => {
  assert.equal(corrected({ state: 'suspect', withheld: true }).stateOf('a'), 'up');
  assert.equal(corrected({ state: 'suspect', withheld: false }).stateOf('a'), 'suspect');
});
