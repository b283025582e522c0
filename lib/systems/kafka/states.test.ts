import assert from 'node:assert/strict';
import { test } from 'node:test';

import { lastShown } from '../testdata/last-shown.ts';
import { responding } from '../testdata/responses.ts';

import { kafka } from './kafka.ts';

test('a broker that runs, but that the others list as fenced, is named', () => {
  const shown = (killed: Record<string, number>) =>
    lastShown(kafka, {
      port: 9092,
      members: 5,
      endMs: 20_000,
      killed,
      respond: responding((i, request, tMs) => {
        if (request !== 'member')
          return { replicaSets: [], fenced: tMs > 0 ? [{ id: 'n5', isFenced: true }] : [] };
        return i > 3
          ? { role: 'broker' }
          : { role: i === 1 ? 'leader' : 'controller', leaderId: 'n1', leaderEpoch: 1 };
      }),
    });
  const { level, quorum, said } = shown({});
  assert.deepEqual([level, quorum?.margin.optimistic], ['degraded', 1]);
  assert.match(said, /^The controllers have fenced n5/);
  assert.doesNotMatch(shown({ n5: 0 }).said, /fenced/i);
});
