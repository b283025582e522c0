import assert from 'node:assert/strict';
import { test } from 'node:test';

import { galera } from '#lib/systems/galera/galera.ts';
import { createStatusReader } from '#lib/systems/galera/status.ts';
import { between, levelsIn } from '#lib/systems/testdata/simulate.ts';
import type { Simulation } from '#lib/systems/testdata/simulate.ts';

import { explained } from './testdata/explained.ts';

const inView = (i: number, members: number[], position = 100) => ({
  wsrep_provider_name: 'Galera',
  wsrep_cluster_status: 'Primary',
  wsrep_local_state_comment: 'Synced',
  wsrep_cluster_conf_id: String(10 - members.length),
  wsrep_cluster_size: String(members.length),
  wsrep_incoming_addresses: members.map((each) => `10.77.0.${each}:3306`).join(),
  wsrep_local_index: String(members.indexOf(i)),
  wsrep_last_committed: String(position),
});
const outside = (i: number, members: number[], position?: number) => ({
  ...inView(i, members, position),
  wsrep_cluster_status: 'non-Primary',
  wsrep_local_state_comment: 'Initialized',
});

/** @param variablesOf null: the server is silent */
const after = (
  variablesOf: (i: number, tMs: number) => Record<string, string> | null,
  more: Partial<Simulation> = {},
) => {
  const respond: Simulation['respond'] = (member, _target, tMs) => {
    const i = Number(member.slice(1));
    const variables = tMs < 0 ? inView(i, [1, 2, 3]) : variablesOf(i, tMs);
    return variables && { body: JSON.stringify(createStatusReader()(new Map(Object.entries(variables)), 0)) };
  };
  return explained({ endMs: 40_000, respond, ...more }, galera, 3306);
};

test('a server that was voted out isn’t taken for a fault of the network', () => {
  const { all, last } = after((i) =>
    i === 3
      ? { ...inView(i, []), wsrep_cluster_status: 'Disconnected', wsrep_local_state_comment: 'Inconsistent' }
      : inView(i, [1, 2]),
  );
  assert.match(
    last,
    /^n3 has left the cluster, because its data differs.*Inconsistent.* restart n3 for a full/,
  );
  assert.doesNotMatch(all, /network|firewall/);
});

const backedUp = { ...inView(3, [1, 2, 3]), wsrep_local_state_comment: 'Donor/Desynced' };

test('a server under a backup keeps its vote', () => {
  const { last, moments } = after((i, tMs) => (i === 3 ? backedUp : inView(i, [1, 2, 3], 100 + tMs)));
  assert.match(last, /^n3 is desynced, as for a backup/);
  assert.deepEqual(levelsIn(moments), ['healthy']);
  assert.equal(moments.at(-1)?.cluster.status.quorum?.margin.pessimistic, 1);
});

test('its outdated view neither revives a dead server nor hides that it is cut off', () => {
  const { all } = after((i) => (i === 3 ? backedUp : inView(i, [1, 3])), { killed: { n2: 0 } });
  assert.doesNotMatch(all, /Recovering|primary component/);
  const { moments } = after((i) => (i === 3 ? backedUp : inView(i, [1, 2])));
  assert.deepEqual(levelsIn(between(moments, 10_000)), ['at-risk']);
});

test('read_only stops writes only if all servers have it', () => {
  const levelWith = (readOnly: number[]) =>
    after((i) => ({ ...inView(i, [1, 2, 3]), read_only: readOnly.includes(i) ? 'ON' : 'OFF' })).moments.at(-1)
      ?.cluster.status.level;
  assert.deepEqual([levelWith([2, 3]), levelWith([1, 2, 3])], ['healthy', 'lost']);
});

test('waiting is advised for a server that joins, unless it is cut off', () => {
  const joining = (members: number[]) =>
    after((i) =>
      i === 3
        ? {
            ...inView(i, members),
            wsrep_local_state_comment: 'Joined',
            wsrep_cluster_status: members.length > 1 ? 'Primary' : 'non-Primary',
          }
        : inView(i, members.length > 1 ? members : [1, 2]),
    ).last;
  assert.match(joining([1, 2, 3]), /wait for n3/);
  assert.doesNotMatch(joining([3]), /wait for/);
});

test('a single server that is read-only is named', () => {
  const { last } = after((i) => ({ ...inView(i, [1, 2, 3]), read_only: i === 2 ? 'ON' : 'OFF' }));
  assert.match(last, /^n2 is read-only/);
});

test('a server with another cluster id is said to belong to another cluster', () => {
  const { last } = after((i) =>
    i === 3
      ? { ...outside(i, [3]), wsrep_cluster_state_uuid: 'b' }
      : { ...inView(i, [1, 2]), wsrep_cluster_state_uuid: 'a' },
  );
  assert.match(last, /^n3 belongs to another cluster: b, and not a\..* compare the configuration/);
});

test('a bootstrap is advised at the server with the newest data', () => {
  assert.match(after((i) => outside(i, [1, 2, 3], i === 2 ? 101 : 100)).last, /bootstrap one from n2, which/);
  const killed = { n1: 0, n2: 0 };
  assert.match(after((i) => outside(i, [i]), { killed }).last, /bootstrap one from n3, which/);
  const late = { killed: { n1: 15_000, n2: 15_000 } };
  assert.match(
    after((i) => (i === 3 ? outside(i, [i]) : inView(i, [1, 2], 200)), late).last,
    /bootstrap one from the member with the newest data/,
  );
});

test('none is advised while servers are only cut off, or silent ones may have a group', () => {
  assert.doesNotMatch(after((i) => outside(i, [i])).all, /bootstrap/);
  assert.doesNotMatch(after((i) => (i === 3 ? outside(i, [i]) : null)).all, /bootstrap/);
});
