import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { MemberStatus } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';

import { countedAs } from './sentences.ts';

const member: MemberStatus = {
  node: 'a',
  membership: 'voter',
  role: 'peer',
  nativeRole: null,
  term: null,
  leader: null,
  agrees: null,
  readError: null,
};
const check = { system: 'heartbeats', members: [member] };

test('checks are counted as checks, unless a cluster or a job of several nodes is among them', () => {
  const said = (more: object): string =>
    renderText(
      { code: 'summary.clusters', params: { harm: 'lost', count: 3, names: 'a, b, c', ...more } },
      'en',
    );
  assert.equal(said({ kind: countedAs([check, check]) }), '3 checks are unavailable: a, b, c.');
  // As an earlier version stored it.
  assert.equal(said({}), '3 clusters are unavailable: a, b, c.');
  for (const other of [{ ...check, system: 'etcd' }, { ...check, members: [member, member] }, undefined])
    assert.equal(countedAs([check, other]), 'cluster');
});
