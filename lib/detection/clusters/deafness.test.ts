import assert from 'node:assert/strict';
import { test } from 'node:test';

import { HANGS, playCluster } from '../testdata/cluster.ts';

test('our own stall excuses the failures around it, but neither later ones nor an outage from before', () => {
  const { run, stall } = playCluster({ write_check: {} });
  run(10);
  run(1, { write: HANGS });
  stall(9);
  assert.equal(run(4, { write: HANGS }), 'healthy');
  assert.equal(run(17, { write: HANGS }), 'lost, write-fails');
  stall(4);
  assert.equal(run(4, { write: HANGS }), 'lost, write-fails');
});
