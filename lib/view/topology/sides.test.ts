import assert from 'node:assert/strict';
import { test } from 'node:test';

import { quorumOf } from '#lib/consensus/view/quorum/quorum.ts';

import { groupsOf, notableOf } from './groups.ts';
import { linksOf } from './links.ts';
import { sidesOf } from './sides.ts';
import type { Member, Wiring } from './sides.ts';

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
  const voters = members.filter(({ membership }) => membership === 'voter');
  return {
    ...{ members, brokenLinks, peers: [], splitLeaders: [], verdict: { level: 'at-risk' } },
    leader: { state: leader === null ? 'none' : 'one', node: leader },
    quorum: quorumOf(
      voters.map((voter) => ({ ...voter, zone: null })),
      brokenLinks,
    ),
  };
};

const SILENT = { state: 'suspect', role: 'unknown', agrees: null, leader: null } as const;
const SPLIT = cluster('c', apart('ab', 'cde'));

for (const [name, wiring, expected] of [
  ['the side with the leader and a majority has quorum', SPLIT, 'cde held, ab lost'],
  ['a majority has yet to elect', cluster(null, apart('ab', 'cde')), 'cde unknown, ab lost'],
  ['a leader doesn’t give a minority quorum', cluster('a', apart('ab', 'cde')), 'cde unknown, ab lost'],
  [
    'none of three has a majority',
    cluster(null, [...apart('ab', 'cde'), ...apart('cd', 'e')]),
    'ab lost, cd lost, e lost',
  ],
  [
    'a silent voter may be on either',
    cluster(null, apart('ab', 'cd'), { e: SILENT }),
    'ab unknown, cd unknown',
  ],
  ['a member that fell silent isn’t one', cluster('a', oneWay('e', 'abcd'), { e: SILENT }), ''],
  ['a voter that reaches both joins them', cluster('e', apart('ab', 'cd')), ''],
  [
    'a learner doesn’t join them',
    cluster('b', apart('a', 'bcd'), { e: { membership: 'learner' } }),
    'bcd held, a lost',
  ],
  ['an unknown verdict marks none', { ...SPLIT, verdict: { level: 'unknown' } }, 'cde unknown, ab unknown'],
  ['a system without a quorum marks none', { ...SPLIT, quorum: null }, 'cde null, ab null'],
] as const)
  test(`sides: ${name}`, () => {
    assert.equal(
      sidesOf(wiring)
        .map(({ nodes, quorum }) => `${nodes.join('')} ${quorum}`)
        .join(', '),
      expected,
    );
  });

const drawn = (wiring: Wiring): string =>
  linksOf(wiring, sidesOf(wiring), () => false)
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
  const groups = groupsOf(wiring.members, new Map(), sidesOf(wiring), 'zone');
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
