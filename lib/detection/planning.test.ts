import assert from 'node:assert/strict';
import { test } from 'node:test';

import { answered, playCluster } from './testdata/cluster.ts';

const NO_LEADER = Object.fromEntries(
  [1, 2, 3].map((i) => [
    `n${i}`,
    answered({ header: { member_id: `${i}`, cluster_id: '9' }, raftTerm: '2' }),
  ]),
);

const writesToLeader = ({ state }: ReturnType<typeof playCluster>): boolean =>
  state
    .probes()
    .values()
    .some(({ endpoint, target }) => endpoint === 'write' && target.kind === 'client' && target.isLeader);

test('a leader that is back makes no new plan, which would stall a large fleet', () => {
  const { run, state, status } = playCluster({ write_check: {} });
  run(10);
  const plan = state.probes();
  run(10, NO_LEADER);
  assert.equal(status().leader?.node, null);
  assert.equal(run(10), 'healthy');
  assert.ok(state.probes() === plan);
});

test('a plan that was made without the leader follows it once it is known', () => {
  const before = playCluster({ write_check: {} });
  before.run(10);
  before.run(10, NO_LEADER);
  before.configure({ write_check: {} });
  assert.equal(writesToLeader(before), false);
  before.run(10);
  assert.equal(writesToLeader(before), true);

  const restarted = playCluster({ write_check: {} }, before.past());
  restarted.run(10);
  assert.equal(writesToLeader(restarted), true);
});
