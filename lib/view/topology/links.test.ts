import assert from 'node:assert/strict';
import { test } from 'node:test';

import { groupsOf, notableOf } from './groups.ts';
import { linksOf } from './links.ts';
import type { Member, Wiring } from './wiring.ts';

type Cuts = Wiring['brokenLinks'];

const oneWay = (some: string, others: string): Cuts =>
  [...some].flatMap((from) => [...others].map((to) => ({ from, to, by: 'member' as const })));
const apart = (some: string, others: string): Cuts => [...oneWay(some, others), ...oneWay(others, some)];

/** Members a to e, which all name the leader. */
const cluster = (
  leader: string | null,
  brokenLinks: Cuts,
  changes: Readonly<Record<string, Partial<Member>>> = {},
): Wiring => {
  const members = [...'abcde'].map((node): Member => ({
    ...{ node, membership: 'voter', state: 'up', leader, isLagging: false },
    role: node === leader ? 'leader' : 'follower',
    agrees: leader === null ? null : true,
    ...changes[node],
  }));
  return {
    members,
    brokenLinks,
    peers: [],
    sides: [],
    leader: { state: leader === null ? 'none' : 'one', node: leader },
  };
};

const sides = (...parts: string[]): Wiring['sides'] =>
  parts.map((part) => ({ nodes: [...part], voters: part.length, quorum: 'unknown' }));

const SILENT = { state: 'suspect', role: 'unknown', agrees: null, leader: null } as const;
const SPLIT = { ...cluster('c', apart('ab', 'cde')), sides: sides('cde', 'ab') };

const drawn = (wiring: Wiring): string =>
  linksOf(wiring, () => false)
    .map(({ from, to, kind, isDirected }) => `${from}${isDirected ? '>' : '-'}${to} ${kind}`)
    .join(', ');

test('replication is drawn only where a member is known to follow', () => {
  assert.equal(
    drawn(cluster('a', oneWay('b', 'a'), { c: { isLagging: true }, e: SILENT })),
    'a-e unconfirmed, a>c lagging, a>d follows, b>a broken',
  );
  assert.equal(drawn(SPLIT), 'c>d follows, c>e follows');
});

test('a member that nobody hears has no broken links, unlike one that some still hear', () => {
  const frozen = cluster('a', oneWay('e', 'abc'), { e: SILENT });
  assert.equal(drawn(frozen), 'a-e unconfirmed, a>b follows, a>c follows, a>d follows');
  assert.match(drawn({ ...frozen, peers: [{ from: 'd', to: 'e', up: true }] }), /e>a broken/);
});

test('a member on no side still has a frame', () => {
  const wiring = cluster(null, apart('ab', 'cd'), { e: SILENT });
  const groups = groupsOf(wiring.members, new Map(), sides('ab', 'cd'), 'zone');
  assert.deepEqual(
    groups.map(({ heading, members }) => `${heading.kind} ${members.length}`),
    ['side 2', 'side 2', 'unplaced 1'],
  );
});

test('a small picture keeps the leader and members in trouble', () => {
  const { members } = cluster('d', [], { e: SILENT });
  assert.deepEqual(
    notableOf(members, [], 3).map(({ node }) => node),
    ['d', 'e', 'a'],
  );
});
