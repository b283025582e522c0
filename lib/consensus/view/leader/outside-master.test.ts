import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Fields } from '#lib/model/clusters/fields.ts';

import { withOutsideMaster } from './outside-master.ts';

const REPLICA: Fields = { role: 'follower', leader: 'gone:6379', standby: 'detached' };

/** Whether the replica `a` could take over. @param listed the servers that the sentinel knows */
const standbyOf = (other: Fields, ...listed: string[]): unknown => {
  const members = listed.map((id) => ({
    id,
    otherId: null,
    name: null,
    isLearner: true,
    urls: [],
    peerUrls: [],
  }));
  const known: Readonly<Record<string, Fields>> = { a: REPLICA, b: other, s: { role: 'sentinel', members } };
  return withOutsideMaster(
    { node: 'a', endpoint: 'info', sentAt: 0, observedAt: 0, error: null, isDenied: false, fields: REPLICA },
    Object.keys(known).map((node) => ({ node })),
    { known: (node) => known[node] ?? {}, resolve: (id) => id },
  ).fields.standby;
};

test('replicas of a dead address can’t take over unless a sentinel knows them', () => {
  assert.equal(standbyOf(REPLICA, 'gone:6379'), 'unfit');
  assert.equal(standbyOf(REPLICA, 'gone:6379', 'a'), 'detached');
  assert.equal(standbyOf({ role: 'leader' }, 'gone:6379'), 'detached');
});

test('nobody is told to promote a replica while a sentinel hears its master', () => {
  const statesIf = (up: boolean) => {
    const peers = [{ id: 'gone:6379', up, lastHeardMs: null, rttMs: null, rtts: null }];
    const known: Readonly<Record<string, Fields>> = { a: REPLICA, s: { role: 'sentinel', peers } };
    return withOutsideMaster(
      {
        node: 'a',
        endpoint: 'info',
        sentAt: 0,
        observedAt: 0,
        error: null,
        isDenied: false,
        fields: REPLICA,
      },
      [{ node: 'a' }, { node: 's' }],
      { known: (node) => known[node] ?? {}, resolve: (id) => id },
    ).fields.states;
  };
  assert.deepEqual([statesIf(true) === undefined, statesIf(false) === undefined], [true, false]);
});
