import assert from 'node:assert/strict';
import { test } from 'node:test';

import { answered, playCluster } from '#lib/detection/testdata/cluster.ts';

import { hasFinding } from '../findings/lookup.ts';

test('a leader that hands over in a maintenance counts as restarted, although it never refuses a connection', () => {
  const countsAfter = (maintained: readonly string[]) => {
    const { run, step, state } = playCluster();
    run(10);
    step({ kind: 'maintained', nodes: maintained });
    const statuses = ['1', '2', '3'].map((id) => [
      `n${id}/liveness`,
      answered({ header: { member_id: id, cluster_id: '9' }, leader: '2', raftTerm: '3' }),
    ]);
    run(10, Object.fromEntries(statuses));
    const { leaderChanges } = state.groups.get('kv')?.memory ?? assert.fail();
    return [leaderChanges.total(), leaderChanges.restarted()];
  };
  assert.deepEqual(
    [countsAfter([]), countsAfter(['n1'])],
    [
      [1, 0],
      [1, 1],
    ],
  );
});

test('a fourth change of the leader is a finding, which ends ten minutes after the last one', () => {
  const { run, state } = playCluster();
  const led = (term: number) =>
    Object.fromEntries(
      ['1', '2', '3'].map((id) => [
        `n${id}/liveness`,
        answered({
          header: { member_id: id, cluster_id: '9' },
          leader: `${1 + (term % 2)}`,
          raftTerm: `${term}`,
        }),
      ]),
    );
  const churnsAfter = (seconds: number, term: number): boolean => {
    run(seconds, led(term));
    return hasFinding(state.groups.get('kv')?.status() ?? assert.fail(), 'leader-churn');
  };
  run(10);
  assert.deepEqual(
    [3, 4, 5, 6].map((term) => churnsAfter(20, term)),
    [false, false, false, true],
  );
  assert.deepEqual([churnsAfter(570, 6), churnsAfter(20, 6)], [true, false]);
});
