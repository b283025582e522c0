import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createLineage } from './lineage.ts';

const BEFORE = { groupId: 'a', term: '10', commitIndex: '100' };

/** What is reported if the leader states these changes, two seconds apart. */
const signsOf = (...changes: Partial<typeof BEFORE>[]): string[] => {
  const lineage = createLineage(undefined);
  return [{}, ...changes].flatMap((change, i) => lineage.follow({ ...BEFORE, ...change }, i * 2000) ?? []);
};

test('a new id, an earlier term or a shorter log is reported once, and only if it lasts', () => {
  const changes = {
    id: { groupId: 'b', term: '2' },
    term: { term: '9', commitIndex: '5' },
    log: { commitIndex: '99' },
  };
  for (const [sign, change] of Object.entries(changes)) {
    assert.deepEqual(signsOf(...Array.from({ length: 9 }, () => change)), [sign]);
    assert.deepEqual(signsOf(change, {}, change, {}), []);
  }
});
