import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeRowDto } from '#lib/status/schema.ts';

import { writesOf } from './writes.ts';

const leader = { state: 'one', node: 'a', term: null, since: null } as const;
const quorum = {
  voters: 3,
  quorumSize: 2,
  rule: 'majority',
  alive: { optimistic: 3, pessimistic: 3 },
  margin: { optimistic: 1, pessimistic: 1 },
} as const;

const writes = (changes: Partial<Parameters<typeof writesOf>[0]>, ofLeader: Partial<NodeRowDto> = {}) =>
  writesOf(
    { verdict: { level: 'healthy' }, leader, quorum, writeMs: 5, ...changes },
    new Map([['a', { state: 'up', flags: [], ...ofLeader }]]),
  );

test('only a write check confirms writes, and plain nodes have none', () => {
  assert.equal(writes({}), 'confirmed');
  assert.equal(writes({ writeMs: undefined }), 'expected');
  assert.equal(writes({ writeMs: undefined, leader: null, quorum: null }), null);
});

test('an earlier write doesn’t speak for a cluster that has failed since', () => {
  assert.equal(writes({ verdict: { level: 'lost' } }), 'failing');
  assert.equal(writes({ verdict: { level: 'unknown' } }), 'unknown');
  assert.equal(writes({}, { state: 'suspect' }), 'doubtful');
  assert.equal(writes({ leader: { ...leader, state: 'none', node: null } }), 'doubtful');
  assert.equal(writes({ quorum: { ...quorum, margin: { optimistic: 0, pessimistic: -1 } } }), 'doubtful');
});

test('a leader that its peers hear, or that writes don’t need, raises no doubt', () => {
  assert.equal(writes({}, { state: 'suspect', flags: ['withheld'] }), 'confirmed');
  assert.equal(writes({ quorum: { ...quorum, rule: 'controllers' } }, { state: 'down' }), 'confirmed');
});
