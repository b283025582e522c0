import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ClusterStatus, BrokenLink, NodeStatus } from '#lib/events/projection.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';

import { linksAt } from './recorded-state.ts';

const IDS = ['a', 'b', 'c'];
const status = (brokenLinks: readonly BrokenLink[]): ClusterStatus => ({
  id: 'kv',
  name: 'kv',
  system: 'raft',
  protocol: 'raft',
  level: 'healthy',
  sentence: { code: 'x', params: {} },
  why: null,
  since: 0,
  leader: null,
  quorum: null,
  members: IDS.map((node) => ({
    node,
    membership: 'voter',
    role: 'follower',
    nativeRole: null,
    term: null,
    leader: null,
    agrees: null,
    readError: null,
  })),
  brokenLinks,
});
const nodes = (down: string | null = null): ReadonlyMap<string, NodeStatus> =>
  new Map(
    IDS.map((id) => [
      id,
      {
        id,
        name: id,
        labels: {},
        state: (id === down ? 'down' : 'up') satisfies NodeState,
        flags: [],
        since: 0,
        certainty: { kind: 'certain', confidence: 1 },
        incarnation: { id: null, startedAt: null },
      },
    ]),
  );
/** `a>b+`: a receives from b. */
const shown = (...given: Parameters<typeof linksAt>): string =>
  linksAt(...given)
    .map(({ from, to, up }) => `${from}>${to}${up === true ? '+' : '-'}`)
    .sort()
    .join(' ');
const counts = (heard: readonly number[], unheard: readonly number[] = [0, 0, 0]) => {
  const byMember = (list: readonly number[]) => new Map(IDS.map((id, i) => [`kv/${id}`, list[i] ?? 0]));
  return { heardBy: byMember(heard), unheardBy: byMember(unheard) };
};

test('marks links as up if all peers agree, and reported broken links as down', () => {
  assert.equal(shown(status([]), nodes(), counts([2, 2, 2])), 'a>b+ a>c+ b>a+ b>c+ c>a+ c>b+');
  const cut = { from: 'b', to: 'a', by: 'member' } as const;
  assert.equal(shown(status([cut]), nodes(), counts([2, 1, 2], [0, 1, 0])), 'a>b- a>c+ b>a+ b>c+ c>a+ c>b+');
});

test('skips members that are down, and marks links to them as down if all peers agree', () => {
  assert.equal(shown(status([]), nodes('c'), counts([1, 1, 0], [0, 0, 2])), 'a>b+ a>c- b>a+ b>c-');
});

test('omits links if peers disagree or nothing was counted', () => {
  assert.equal(shown(status([]), nodes(), counts([1, 2, 2], [1, 0, 0])), 'a>b+ a>c+ b>c+ c>b+');
  assert.equal(shown(status([]), nodes(), { heardBy: new Map(), unheardBy: new Map() }), '');
});
