import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeState } from './node.ts';

import { silentDomain } from './failure-domain.ts';

/** 200 nodes in 8 racks and 4 zones; `bad` returns the state of the node with this index. */
const fleet = (bad: (i: number) => NodeState) =>
  Array.from({ length: 200 }, (_, i) => ({
    labels: { zone: `z${Math.floor(i / 50)}`, rack: `r${Math.floor(i / 25)}`, host: `h${i}` },
    state: bad(i),
  }));
const named = (bad: (i: number) => NodeState): string => {
  const found = silentDomain(fleet(bad));
  return found === null ? '' : `${found.kind} ${found.name}`;
};

test('names the rack with most of the failures, and counts those elsewhere', () => {
  const found = silentDomain(
    fleet((i) => (i < 4 ? 'down' : i < 14 ? 'suspect' : i === 180 ? 'suspect' : i > 195 ? 'unknown' : 'up')),
  );
  assert.deepEqual(found, {
    kind: 'rack',
    name: 'r0',
    members: 25,
    down: 4,
    suspect: 10,
    silentSince: null,
    others: 7,
    downElsewhere: 0,
    suspectElsewhere: 1,
    unheardElsewhere: 4,
  });
});

test('names the zone if two of its racks fail, and nothing if racks in two zones fail', () => {
  assert.equal(
    named((i) => (i < 50 && i % 2 === 0 ? 'down' : 'up')),
    'zone z0',
  );
  assert.equal(
    named((i) => (i < 10 || (i >= 100 && i < 110) ? 'down' : 'up')),
    '',
  );
});

test('names nothing if failures are few, scattered or everywhere', () => {
  assert.equal(
    named((i) => (i < 2 ? 'down' : 'up')),
    '',
  );
  assert.equal(
    named((i) => (i % 9 === 0 ? 'suspect' : 'up')),
    '',
  );
  assert.equal(
    named(() => 'down'),
    '',
  );
  assert.equal(
    named((i) => (i % 2 === 0 ? 'down' : 'suspect')),
    '',
  );
});

test('a named domain stays named while at least two of its nodes are abnormal', () => {
  const found = (down: number, before: string | null) =>
    silentDomain(
      fleet((i) => (i < down ? 'down' : 'up')),
      before,
    )?.name;
  assert.equal(found(2, 'rack r0'), 'r0');
  assert.equal(found(2, 'rack r1'), undefined);
  assert.equal(found(1, 'rack r0'), undefined);
});

test('does not name a large domain just because it contains most of the nodes', () => {
  const members = Array.from({ length: 100 }, (_, i) => ({
    labels: { zone: i < 80 ? 'a' : 'b' },
    state: (i % 10 === 0 ? 'down' : 'up') as NodeState,
  }));
  assert.equal(silentDomain(members), null);
});

test('distinguishes racks with the same name in two zones', () => {
  const members = fleet((i) => (i < 5 ? 'down' : 'up')).map((member, i) => ({
    ...member,
    labels: { ...member.labels, rack: `r${Math.floor(i / 25) % 2}` },
  }));
  assert.equal(silentDomain(members)?.name, 'r0 (z0)');
});
