import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createRoster, shiftAt } from './rotation.ts';
import type { Rotation } from './rotation.ts';

const weekly: Rotation = {
  name: 'ops',
  receivers: ['ann', 'ben', 'cid'],
  starts: '2026-01-05T09:00', // a Monday
  every: 'week',
  timeZone: 'Europe/Berlin',
  overrides: [],
};
const on = (rotation: Rotation, time: string): string => shiftAt(rotation, Date.parse(time)).receiver;
const HOUR = 3_600_000;

/** The times at which another receiver takes over, in UTC. */
const handOvers = (rotation: Rotation, from: string, days: number): string[] => {
  const times: string[] = [];
  let at = Date.parse(from);
  for (const end = at + days * 24 * HOUR; at < end;) {
    at = shiftAt(rotation, at).until;
    times.push(new Date(at).toISOString().slice(0, 16));
  }
  return times;
};

test('receivers take weekly turns, before the first shift as well', () => {
  for (const [time, receiver] of [
    ['2026-01-05T07:59:59Z', 'cid'],
    ['2026-01-05T08:00:00Z', 'ann'],
    ['2026-01-12T07:59:59Z', 'ann'],
    ['2026-01-12T08:00:00Z', 'ben'],
    ['2026-01-26T08:00:00Z', 'ann'],
  ] as const)
    assert.equal(on(weekly, time), receiver, time);
});

test('the hand-over stays at its local time when the clocks change', () => {
  assert.deepEqual(handOvers(weekly, '2026-03-20T00:00:00Z', 15), [
    '2026-03-23T08:00',
    '2026-03-30T07:00',
    '2026-04-06T07:00',
  ]);
});

test('a hand-over in the hour that is skipped or repeated takes place once', () => {
  const nightly = { ...weekly, every: 'day', starts: '2026-01-05T02:30' } as const;
  assert.deepEqual(handOvers(nightly, '2026-03-28T02:00:00Z', 1.5), [
    '2026-03-29T01:30', // 02:30 doesn't exist, so at 03:30
    '2026-03-30T00:30',
  ]);
  assert.deepEqual(handOvers(nightly, '2026-10-24T02:00:00Z', 1.5), [
    '2026-10-25T00:30', // the first 02:30
    '2026-10-26T01:30',
  ]);
  for (const rotation of [
    nightly,
    { ...nightly, timeZone: 'America/Sao_Paulo' },
    { ...nightly, timeZone: 'Asia/Kolkata' },
  ])
    for (
      let at = Date.parse('2026-01-01T00:00:00Z');
      at < Date.parse('2027-01-01T00:00:00Z');
      at += 7 * HOUR
    ) {
      const { from, until, receiver } = shiftAt(rotation, at);
      assert.ok(from <= at && at < until, new Date(at).toISOString());
      assert.notEqual(shiftAt(rotation, until).receiver, receiver);
    }
});

test('an override replaces whose turn it is, and ends by itself', () => {
  const span = { from: Date.parse('2026-01-06T10:00:00Z'), to: Date.parse('2026-01-06T12:00:00Z') };
  const rotation = { ...weekly, overrides: [{ receiver: 'cid', ...span }] };
  assert.deepEqual(shiftAt(rotation, span.from - 1).until, span.from);
  assert.deepEqual(shiftAt(rotation, span.from), { receiver: 'cid', from: span.from, until: span.to });
  assert.deepEqual(on(rotation, '2026-01-06T12:00:00Z'), 'ann');
  const isOnCall = createRoster([rotation]);
  assert.deepEqual(
    ['ann', 'cid', 'dan'].map((receiver) => isOnCall(receiver, span.from)),
    [false, true, null],
  );
  assert.equal(isOnCall('ann', span.to), true);
});
