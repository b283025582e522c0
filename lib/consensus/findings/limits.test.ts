import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { ClusterStatus } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';

import { plainGroup } from '../plain-group.ts';
import type { NodeLiveness } from '../view/liveness.ts';
import { causesIn, nextStepFor } from './stored.ts';

const FULL = { resource: 'disk', part: '/data' };

const judged = (
  members: Record<string, Omit<NodeLiveness, 'withheld'>>,
  before: ClusterStatus | null = null,
) => {
  const nodes = Object.entries(members).map(([node, { state }]) => ({
    node,
    state,
    labels: {},
    readError: null,
  }));
  return plainGroup('db', 'heartbeats', nodes, before, 1000, {
    liveness: (node) => ({ state: 'up', withheld: false, ...members[node] }),
  });
};
const toldOf = (status: ClusterStatus): string =>
  [
    status.why,
    ...causesIn(status)
      .slice(0, 1)
      .map((cause) => nextStepFor(cause, status)),
  ]
    .map((text) => text && renderText(text, 'en'))
    .join(' ');

test('a member that works at its limit leaves its cluster healthy, and explains no other member’s failure', () => {
  const full = { state: 'up', reachedLimit: FULL } as const;
  assert.equal(judged({ a: full, b: { state: 'up' } }).level, 'healthy');
  assert.doesNotMatch(toldOf(judged({ a: full, b: { state: 'down' } })), /disk/);
});

test('the limit is the cause when the member fails, and stays that while it is down', () => {
  const failed = judged({ a: { state: 'down', reachedLimit: FULL }, b: { state: 'up' } });
  const told = 'a has run out of disk space (/data). Next: free up disk space on a, or enlarge the disk.';
  assert.equal(toldOf(failed), told);
  const later = judged({ a: { state: 'down' }, b: { state: 'up' } }, failed);
  assert.equal(toldOf(later), told);
  assert.equal(judged({ a: { state: 'up' }, b: { state: 'up' } }, later).level, 'healthy');
});

test('the next step is about what holds the resource', () => {
  const reachedLimit = { ...FULL, holder: { kind: 'free-pages', name: '' } };
  assert.match(
    toldOf(judged({ a: { state: 'down', reachedLimit }, b: { state: 'up' } })),
    /etcdctl defrag for a/,
  );
});

test('members that still respond at their limit explain an outage, unless another one is down', () => {
  const full = { state: 'up', reachedLimit: FULL } as const;
  const findings = [{ kind: 'writes-stalled', effect: 'stops-writes', subjects: [], since: 0 }];
  const outage = { ...judged({ a: full, b: { state: 'up' } }), findings };
  assert.match(toldOf(judged({ a: full, b: { state: 'up' } }, outage)), /^a has run out of disk space/);
  assert.doesNotMatch(toldOf(judged({ a: full, b: { state: 'down' } }, outage)), /disk/);
});
