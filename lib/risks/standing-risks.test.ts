import assert from 'node:assert/strict';
import { test } from 'node:test';

import { MEMBER_RISKS } from '#lib/model/risks/standing.ts';

import { topologyOf, watched } from './testdata/watched.ts';

const placed = (label: string, ...places: string[]) =>
  Object.fromEntries(places.map((place, i) => [`n${i + 1}`, { [label]: place }]));
const titlesOf = (cluster: Parameters<typeof topologyOf>[0][string]) =>
  watched(topologyOf({ kv: cluster }))
    .texts()
    .map((text) => text.split(/(?<=\.) /)[0]);
const SPREAD = { members: placed('zone', 'a', 'b', 'c') };

test('a place is a risk if too few members are left without it', () => {
  assert.deepEqual(titlesOf(SPREAD), []);
  assert.deepEqual(titlesOf({ members: placed('zone', 'a', 'a', 'b') }), [
    'kv depends on one zone: 2 of its 3 members are in a.',
  ]);
  assert.deepEqual(titlesOf({ members: placed('zone', 'a', 'a', 'b', 'b', 'c') }), []);
  assert.deepEqual(titlesOf({ members: placed('host', 'h', 'h', 'h') }), [
    'kv depends on one host: 3 of its 3 members run on h.',
  ]);
  const patroni = { quorum: { rule: 'standby' } };
  assert.deepEqual(titlesOf({ ...patroni, members: placed('zone', 'a', 'a', 'b') }), []);
  assert.equal(titlesOf({ ...patroni, members: placed('zone', 'a', 'a') }).length, 1);
});

test('nothing is said about voters that aren’t monitored, or about the nodes of a job', () => {
  assert.deepEqual(titlesOf({ members: placed('zone', 'a', 'a'), quorum: { voters: 5, quorumSize: 3 } }), []);
  assert.deepEqual(titlesOf({ system: 'heartbeats', quorum: null, members: placed('host', 'h', 'h') }), []);
});

test('an even number of voters is a risk only where a majority decides', () => {
  const members = placed('zone', 'a', 'b', 'c', 'd');
  assert.deepEqual(titlesOf({ members }), ['kv has an even number of voters (4).']);
  assert.deepEqual(titlesOf({ members, quorum: { rule: 'standby' } }), []);
  assert.deepEqual(titlesOf({ members: placed('zone', 'a') }), ['kv has only one member.']);
});

test('mixed versions are a risk after two days, and an upgrade is none', () => {
  const world = watched(topologyOf({ kv: SPREAD }));
  const versions =
    (...all: string[]) =>
    () =>
      Object.fromEntries(
        all.map((version, i) => [
          `quorate_member_version{cluster="kv", node="n${i + 1}", version="${version}"}`,
          1,
        ]),
      );
  world.run(3 * 1440, versions('1.0', '1.0', '1.0'), 600_000);
  world.run(1440, versions('1.1', '1.0', '1.0'), 600_000);
  assert.deepEqual(world.texts(), []);
  world.run(1500, versions('1.1', '1.0', '1.0'), 600_000);
  assert.match(world.texts()[0] ?? '', /^kv has run mixed versions for more than two days: 1\.0, 1\.1\./);
});

test('each risk that members report has its three sentences', () => {
  const world = watched(topologyOf({ kv: SPREAD }));
  world.run(0.25, () => ({
    ...Object.fromEntries(
      MEMBER_RISKS.map((risk) => [`quorate_member_risk{cluster="kv", node="n2", risk="${risk}"}`, 1]),
    ),
    'quorate_node_clock_skew_seconds{node="n3"}': 7,
  }));
  assert.deepEqual(
    world.list().map(({ kind }) => kind),
    [...MEMBER_RISKS, 'clocks'],
  );
  for (const text of world.texts())
    assert.match(text.replace(/\w\.\w/g, ''), /^[^?]+\. [^?]+\. Next: [^?]+$/);
  assert.doesNotMatch(world.texts().join(), /risk\.[a-z]/);
});
