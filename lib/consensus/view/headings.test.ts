import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';

import { headingsOf } from './headings.ts';
import type { HeadingInput } from './headings.ts';

const member = (agrees: boolean | null): HeadingInput['members'][number] => ({
  ...{ node: 'a', membership: 'voter', role: 'follower', nativeRole: null, term: null, leader: 'a' },
  ...{ agrees, readError: null },
});
const HEALTHY: HeadingInput = {
  members: [member(true), member(true), member(null)],
  leader: { state: 'one' },
  margin: { optimistic: 1, pessimistic: 1 },
  ...{ voters: 3, rule: 'majority', alive: 3, lag: 0, rttsMs: [], fsyncsMs: [] },
};
const numbers = (more: Partial<HeadingInput> = {}): string[] =>
  Object.values(headingsOf({ ...HEALTHY, ...more })).map(
    ({ sentence, value }) => `${renderText(sentence, 'en')}: ${value}`,
  );

test('four numbers sum up a cluster', () => {
  assert.deepEqual(numbers(), [
    'All members recognize the same leader: 0',
    'More failures the cluster can tolerate: 1',
    'Of 3 voters: 3',
    'Log entries behind on the slowest member: 0',
  ]);
  const [consistency, , , performance] = numbers({
    members: [member(false), member(true)],
    ...{ rttsMs: [2, 7], fsyncsMs: [0.5, 31] },
  });
  assert.equal(consistency, '1 member doesn’t recognize the leader: 1');
  assert.equal(performance, 'p99 log sync time on the slowest member: 31');
  assert.equal(numbers({ rttsMs: [2, 7] })[3], 'Slowest round trip between members: 7');
});

test('without a quorum they tell what is missing, and no time that nobody can measure', () => {
  const lost = { leader: { state: 'none' }, margin: { optimistic: -2, pessimistic: -3 }, alive: 1 } as const;
  assert.deepEqual(numbers({ ...lost, fsyncsMs: [3], rttsMs: [2] }), [
    'No agreed leader: null',
    'Missing for quorum: 2',
    'Of 3 voters: 1',
    'Log entries behind on the slowest member: null',
  ]);
});
