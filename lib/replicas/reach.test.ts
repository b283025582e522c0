import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createReachCheck } from './reach.ts';

/** When a leader yields, by how many of ten targets it and its standby reach. */
const yieldsAt = (own: number, standby: (seconds: number) => number): number | undefined => {
  const check = createReachCheck();
  const reach = (up: number) => ({ up, down: 10 - up, roundMs: 25_000 });
  return Array.from({ length: 100 }, (_, s) => s).find((s) =>
    check(reach(own), [reach(standby(s))], s * 1000),
  );
};

test('a leader yields to a standby that reaches its targets, but not to one that sees an outage later', () => {
  assert.equal(
    yieldsAt(1, () => 10),
    29,
  );
  assert.equal(
    yieldsAt(0, (s) => (s < 25 ? 10 : 0)),
    undefined,
  );
  assert.equal(
    yieldsAt(4, () => 6),
    undefined,
  );
  assert.equal(
    yieldsAt(6, () => 10),
    undefined,
  );
});
