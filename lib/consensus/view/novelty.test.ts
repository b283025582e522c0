import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Fields } from '#lib/model/clusters/fields.ts';

import { createNovelty } from './novelty.ts';

const peer = (up: boolean, rttMs: number) => [{ id: 'a', up, rttMs, lastHeardMs: rttMs, rtts: null }];
const calm = (index: number): Fields => ({
  role: 'follower',
  term: 1,
  voters: ['a', 'b'],
  commitIndex: index,
  appliedIndex: index,
  lastIndex: index,
  syncMs: index % 7,
  peers: peer(true, index),
  quorate_size_bytes: index,
});

/** What the next readings of `b` mean, after both members were calm. @param step how far `a` advances each time */
const after = (changes: readonly Fields[], step = 10, error: string | null = null): string => {
  const noveltyOf = createNovelty();
  return [{}, {}, ...changes]
    .map((change, i) => {
      const reading = { error: null, fields: calm(100 + i * step), observedAt: 500 * i };
      if (step > 0) noveltyOf('a', reading);
      return noveltyOf('b', {
        ...reading,
        error: i < 2 ? null : error,
        fields: { ...reading.fields, ...change },
      });
    })
    .slice(2)
    .join();
};

test('a growing log and changing measures are routine, and a pause is noted once', () => {
  assert.equal(after([{}, {}]), 'routine,routine');
  assert.equal(after([{}, {}], 0), 'measure,routine');
});

test('so are a system’s own measures, and the positions of peers that keep up', () => {
  const peersAt = (...indexes: number[]) =>
    indexes.map((index) => ({ peers: [{ ...peer(true, 1)[0], index: String(index) }] }) as Fields);
  assert.equal(after(peersAt(120, 130, 130, 130)), 'routine,routine,routine,news');
  const noveltyOf = createNovelty(['sent']);
  const read = (fields: object) => noveltyOf('a', { error: null, fields: { ...fields }, observedAt: 0 });
  read({ sent: 1, mode: 1 });
  assert.deepEqual([read({ sent: 2, mode: 1 }), read({ sent: 2, mode: 2 })], ['routine', 'news']);
});

test('the same list in another order is routine', () => {
  const peers = [...peer(true, 1), ...peer(false, 1).map((each) => ({ ...each, id: 'c' }))];
  assert.equal(after([{ voters: ['b', 'a'] }]), 'routine');
  assert.equal(after([{ peers }, { peers: peers.toReversed() }]), 'news,routine');
});

test('any other change is news, once', () => {
  for (const change of [
    { term: 2 },
    { voters: ['a', 'c'] },
    { peers: peer(false, 1) },
    { storageError: 'full' },
  ])
    assert.equal(after([change, change]), 'news,routine', JSON.stringify(change));
  assert.equal(after([{}, {}], 10, 'timeout'), 'news,routine');
});

test('a member is news for as long as it is behind, slow or waiting to commit', () => {
  assert.equal(after([{ appliedIndex: 105 }, { appliedIndex: 106 }]), 'news,news');
  assert.equal(after([{ appliedIndex: 6000 }], 5000), 'news');
  assert.equal(after([{ syncMs: 300 }, { syncMs: 300 }], 0), 'news,news');
  for (const change of [{ pending: 1 }, { lastIndex: 101 }])
    assert.equal(after([change, change, change], 0), 'measure,news,news', JSON.stringify(change));
  assert.equal(after([calm(5), calm(6)], 0), 'news,routine', 'a restored log');
});

test('writes that are seen halfway, and are committed by the next reading, are no news', () => {
  const writes = [101, 102, 103].flatMap((index) => [{ ...calm(index - 1), lastIndex: index }, calm(index)]);
  assert.equal(after(writes, 0), 'measure,routine,measure,routine,measure,routine');
});
