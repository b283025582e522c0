import assert from 'node:assert/strict';
import { test } from 'node:test';

import { statusOf } from '#lib/consensus/testdata/judged.ts';

import { hasFinding } from '../lookup.ts';

test('sentinels get some seconds to tell the others of a new master', () => {
  const disagrees = (rule: 'sentinels' | 'majority', now: number) => {
    const { members, ...healthy } = statusOf({ states: 'uuu', rule });
    const cluster = {
      ...healthy,
      leader: { state: 'one', node: 'n1', term: null, since: 0, claims: [] },
      members: members.map((each) => ({ ...each, agrees: each.node !== 'n2' })),
    } as const;
    return hasFinding(statusOf({ states: 'uuu', rule, now, facts: { cluster } }), 'disagrees');
  };
  assert.deepEqual(
    [disagrees('sentinels', 12_000), disagrees('sentinels', 20_000), disagrees('majority', 0)],
    [false, true, true],
  );
});
