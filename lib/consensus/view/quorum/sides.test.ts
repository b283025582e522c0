import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { BrokenLink, MemberStatus } from '#lib/events/projection.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';

import { quorumOf } from './quorum.ts';
import { sidesOf } from './reach.ts';

type Cuts = BrokenLink[];
type Member = MemberStatus & { readonly state: NodeState };

const oneWay = (some: string, others: string): Cuts =>
  [...some].flatMap((from) => [...others].map((to) => ({ from, to, by: 'member' as const })));
const apart = (some: string, others: string): Cuts => [...oneWay(some, others), ...oneWay(others, some)];

/** Members a to e, which all name the leader. */
const cluster = (
  leader: string | null,
  brokenLinks: Cuts,
  changes: Readonly<Record<string, Partial<Member>>> = {},
) => {
  const members = [...'abcde'].map((node): Member => ({
    ...{ node, membership: 'voter', state: 'up', leader, nativeRole: null, term: null, readError: null },
    role: node === leader ? 'leader' : 'follower',
    agrees: leader === null ? null : true,
    ...changes[node],
  }));
  const voters = members.filter(({ membership }) => membership === 'voter');
  return {
    ...{ members, brokenLinks, level: 'at-risk' as const },
    leader: {
      state: leader === null ? 'none' : 'one',
      node: leader,
      term: null,
      since: 0,
      claims: [],
    } as const,
    quorum: quorumOf(
      voters.map((voter) => ({ ...voter, zone: null })),
      brokenLinks,
    ),
  };
};

const SILENT = { state: 'suspect', role: 'unknown', agrees: null, leader: null } as const;
const SPLIT = cluster('c', apart('ab', 'cde'));

for (const [name, status, expected] of [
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
  ['an unknown verdict marks none', { ...SPLIT, level: 'unknown' }, 'cde unknown, ab unknown'],
  ['a system without a quorum marks none', { ...SPLIT, quorum: null }, 'cde null, ab null'],
] as const)
  test(`sides: ${name}`, () => {
    assert.equal(
      sidesOf(status, (id) => status.members.find(({ node }) => node === id)?.state ?? 'unknown')
        .map(({ nodes, quorum }) => `${nodes.join('')} ${quorum}`)
        .join(', '),
      expected,
    );
  });
