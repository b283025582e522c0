import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createConsumerGroups } from './consumer-groups.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';

const READ_MS = 30_000;
const CURRENT_MS = 70_000;

const make = () => {
  const groups = createConsumerGroups(CURRENT_MS);
  return {
    take: (at: number, value: JsonValue): void => {
      const fields = evaluateAll({ consumerGroups: { consumerGroups: true } }, { kind: 'json', value }, 'a');
      const reading = { node: 'a', endpoint: 'consumers', sentAt: at, observedAt: at, error: null };
      groups.take({ ...reading, isDenied: false, fields });
    },
    summary: (now: number) => groups.summary({ mono: now, wall: now + 1_000_000 }),
    lags: (now: number) => groups.all(now).map(({ id, lag, lagMs }) => [id, lag, lagMs]),
  };
};
type Offsets = readonly (readonly [string, number, number | null])[];
const group = (id: string, offsets: Offsets) => ({ id, state: 'stable', members: 1, offsets });
const said = (consumerGroups: readonly JsonValue[], more = {}) => ({
  total: consumerGroups.length,
  silentBrokers: 0,
  consumerGroups,
  ...more,
});

test('lag adds up over partitions, and the oldest unread record tells for how long', () => {
  const groups = make();
  assert.equal(groups.summary(0), null);
  const offsets: Offsets = [
    ['t-0', 100, 100],
    ['t-1', 40, 100],
  ];
  groups.take(0, said([group('billing', offsets)]));
  assert.deepEqual(groups.lags(0), [['billing', 60, null]], 'how old the records are isn’t known yet');
  for (let at = READ_MS; at <= 3 * READ_MS; at += READ_MS) groups.take(at, said([group('billing', offsets)]));
  assert.deepEqual(groups.lags(3 * READ_MS), [['billing', 60, 3 * READ_MS]]);
  assert.equal(groups.summary(3 * READ_MS)?.late, 1);
  groups.take(4 * READ_MS, said([group('billing', [['t-1', 100, 100]])]));
  assert.deepEqual(groups.lags(4 * READ_MS), [['billing', 0, 0]]);
  assert.equal(groups.summary(4 * READ_MS)?.observedAt, 4 * READ_MS + 1_000_000);
  assert.equal(groups.summary(4 * READ_MS + CURRENT_MS + 1), null, 'an old reading says nothing about now');
});

test('a group that a broker can’t read for a moment isn’t hidden, and a deleted one is gone', () => {
  const both = [group('a', [['t-0', 5, 10]]), group('b', [['t-1', 0, 10]])];
  for (const missing of [{ silentBrokers: 1 }, { total: 2 }]) {
    const groups = make();
    groups.take(0, said(both));
    groups.take(READ_MS, said(both.slice(0, 1), missing));
    assert.deepEqual([groups.lags(READ_MS).length, groups.summary(READ_MS)?.total], [2, 2]);
    groups.take(2 * READ_MS, said(both));
    assert.deepEqual(
      groups.lags(2 * READ_MS),
      [
        ['a', 5, 2 * READ_MS],
        ['b', 10, 2 * READ_MS],
      ],
      'its records have waited all the time',
    );
    groups.take(3 * READ_MS, said(both.slice(0, 1)));
    assert.deepEqual(groups.lags(3 * READ_MS).length, 1);
  }
});

test('a partition whose leader doesn’t respond keeps its last known end, and never counts as read', () => {
  const groups = make();
  groups.take(0, said([group('a', [['t-0', 5, 10]]), group('b', [['t-1', 5, null]])]));
  groups.take(READ_MS, said([group('a', [['t-0', 5, null]]), group('b', [['t-1', 5, null]])]));
  assert.deepEqual(
    groups.lags(READ_MS).map(([id, lag]) => [id, lag]),
    [
      ['a', 5],
      ['b', null],
    ],
  );
});

test('only the 20 groups that are furthest behind are passed on; the others are counted', () => {
  const groups = make();
  const all = Array.from({ length: 50 }, (_, i) => group(`g${i}`, [['t-0', i, 50]]));
  groups.take(0, said(all, { total: 60 }));
  groups.take(2 * READ_MS + 1, said(all, { total: 60 }));
  const { total, unread, late, worst } = groups.summary(2 * READ_MS + 1) ?? assert.fail();
  assert.deepEqual([total, unread, late, worst.length, worst[0]?.id], [60, 10, 50, 20, 'g0']);
});

test('malformed groups and offsets are ignored', () => {
  const groups = make();
  for (const value of [null, 7, [], {}, { total: 1, silentBrokers: 0, consumerGroups: {} }])
    groups.take(0, value);
  assert.equal(groups.summary(0), null);
  const offsets = [
    null,
    [],
    ['t-0'],
    ['t-0', -1, 5],
    ['t-0', 1e300, 5],
    [{}, 1, 5],
    ['t-1', 3, 'x'],
    ['t-2', 1, 5],
  ];
  groups.take(0, said([null, { id: 'x' }, { id: 'y', state: 'odd' }, { id: 'z', state: 'empty', offsets }]));
  assert.deepEqual(groups.lags(0), [['z', 4, null]]);
  assert.equal(groups.summary(0)?.worst[0]?.members, null);
});
