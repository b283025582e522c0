import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BUSY, HANGS, held, playCluster } from '../testdata/cluster.ts';

test('a check that the gate holds back is repeated only at the fast pace, and one that was sent always', () => {
  const others = Array.from({ length: 209 }, (_, i) => ({
    name: `other${i}`,
    system: 'etcd',
    members: [{ node: `o${i}`, address: `127.0.0.2:${i + 1}` }],
    write_check: {},
  }));
  const { run, requested } = playCluster({ write_check: {} }, null, others);
  const repeated = (endpoint: string, results: Parameters<typeof run>[1]): number => {
    requested.clear();
    run(5, results);
    return [...requested].filter((key) => key.endsWith(`/${endpoint}`)).length;
  };
  // The others never agree on a leader, so a hundred of them keep the fast pace.
  run(25);
  assert.equal(repeated('client', { client: BUSY }), 100);
  assert.equal(repeated('write', { write: HANGS }), 210);
  assert.equal(repeated('write', { write: held('overdue', HANGS) }), 100);
});
