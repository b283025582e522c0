import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeStatus } from '#lib/events/projection.ts';

import { isHostDown } from './host-down.ts';

const LOST = { state: 'down', accepts: false };
const beside = (...others: object[]) => {
  const all = [{ state: 'suspect' }, ...others].map(
    (node, i) => ({ id: `n${i}`, labels: { host: 'h1' }, flags: [], ...node }) as unknown as NodeStatus,
  );
  return isHostDown(new Map(all.map((node) => [node.id, node])), 'n0');
};

test('a host is down if another node there takes no connections, and nothing there is known to run', () => {
  assert.equal(beside(LOST), true);
  assert.equal(beside(), false);
  assert.equal(beside({ ...LOST, labels: { host: 'h2' } }), false);
  assert.equal(beside({ state: 'down', accepts: true }), false);
  assert.equal(beside(LOST, { state: 'up' }), false);
  assert.equal(beside(LOST, { state: 'suspect', flags: ['withheld'] }), false);
});
