import assert from 'node:assert/strict';
import path from 'node:path';
import { test } from 'node:test';

import { testRecordings } from '../testdata/recorded-tests.ts';
import { responding } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';

import { vault } from './vault.ts';

testRecordings(vault, path.join(import.meta.dirname, 'testdata'), ['chart.sealed']);

test('a server that was initialized as a cluster of its own has no vote', () => {
  const respond = responding((i, _request, tMs) => {
    const isOwn = i === 3 && tMs >= 0;
    return {
      cluster_id: isOwn ? 'new' : 'old',
      is_self: i === 1 || isOwn,
      leader_cluster_address: `https://10.77.0.${isOwn ? 3 : 1}:8201`,
      raft_committed_index: 1,
    };
  });
  const last = (killed: Record<string, number>) =>
    simulate(vault, { port: 8200, endMs: 15_000, killed, respond }).at(-1)?.cluster.status ?? assert.fail();
  const { quorum, members } = last({});
  assert.match(members[2]?.readError ?? '', /of group new/);
  assert.equal(quorum?.margin.pessimistic, 0);
  assert.notEqual(last({ n1: 5000 }).leader?.node, 'n3');
});
