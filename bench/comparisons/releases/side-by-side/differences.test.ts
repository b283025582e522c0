import assert from 'node:assert/strict';
import { test } from 'node:test';

import { differencesOf } from './differences.ts';
import type { Sent } from './differences.ts';

const sent = (name: string, more: Partial<Sent> = {}): Sent => ({
  name,
  severity: 'critical',
  cluster: 'etcd',
  node: '',
  summary: '',
  afterSeconds: 1,
  isResolved: true,
  ...more,
});

test('a message that one build sends twice, or about another node, is a difference', () => {
  const [first, second] = [sent('NodeDown', { node: 'a' }), sent('NodeDown', { node: 'b' })];
  assert.deepEqual(differencesOf('failure', [first, first], [first, second]), {
    onlyOurs: [first],
    onlyTheirs: [second],
    regressions: [],
  });
});

test('a page that only this build sends is a regression, unless something has failed', () => {
  const [ours, theirs] = [[sent('NoLeader')], [sent('NoLeader', { severity: 'warning' })]];
  for (const kind of ['harmless', 'path'] as const) {
    assert.deepEqual(differencesOf(kind, ours, theirs).regressions, ['new false page: NoLeader etcd']);
    assert.deepEqual(differencesOf(kind, theirs, ours).regressions, []);
  }
  assert.deepEqual(differencesOf('failure', ours, theirs).regressions, []);
});

test('a failure must page for each cluster that the other build pages for, under any name', () => {
  const theirs = [sent('NoLeader'), sent('NoLeader', { cluster: 'redis' })];
  assert.deepEqual(differencesOf('failure', [sent('QuorumLost')], theirs).regressions, [
    'lost page: NoLeader redis',
  ]);
});

test('a page that only this build leaves firing is a regression', () => {
  const firing = [sent('NodeDown', { isResolved: false })];
  assert.deepEqual(differencesOf('failure', firing, [sent('NodeDown')]).regressions, [
    'left firing: NodeDown etcd',
  ]);
  assert.deepEqual(differencesOf('failure', firing, firing).regressions, []);
});

test('a lost member must still page if clients fail, and may otherwise go untold on a route that waits', () => {
  const theirs = [sent('NodeDown'), sent('NodeDown', { cluster: 'postgresql' })];
  assert.deepEqual(differencesOf('member', [], theirs, { failed: ['postgresql'], waits: true }).regressions, [
    'lost page: NodeDown postgresql',
  ]);
  assert.deepEqual(differencesOf('member', [], theirs.slice(0, 1)).regressions, [
    'lost alert: NodeDown etcd',
  ]);
});
