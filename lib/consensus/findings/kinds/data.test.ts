import assert from 'node:assert/strict';
import { test } from 'node:test';

import { judged, statusOf } from '#lib/consensus/testdata/judged.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';

const LOSSES = {
  'kv has lost data. n1 restarted, and came back with less data': {
    known: (node: string) => (node === 'n1' ? { dataLostAt: 0 } : {}),
  },
  'kv has probably lost records. Replicas that weren’t in sync': { hasUncleanElection: true },
};

for (const [sentence, facts] of Object.entries(LOSSES))
  test(`“${sentence}” outranks a small margin, and is told for 15 minutes`, () => {
    const given = { states: 'uud', facts };
    assert.ok(judged(given).startsWith(`at-risk: ${sentence}`), judged(given));
    const before = statusOf(given);
    assert.deepEqual(
      [899_000, 900_000].map((now) => effectOf(statusOf({ states: 'uuu', before, now }))),
      ['harms-data', 'none'],
    );
  });

test('diverged data is the headline, and the member is its cause', () => {
  assert.match(
    judged({ states: 'uuu', uncounted: new Map([['n2', 'diverged']]) }),
    /^at-risk: The members of kv have different data. The data of n2 differs/,
  );
});
